"""The writes of jobs: their versions and deployments, their lives from the registration to the collection, and the other types."""

from collections.abc import Iterator

from watched_cluster import WatchedCluster
from watched_jobs import job, movable, served, web
from writes import Write, client_step, deployment_action, end_of_work, registration, request

CANARY = {"Update": {"Canary": 1}}
SCALING = {"Target": {"Group": "g"}, "Message": "a"}


def broker(name: str, is_paused: bool) -> Write:
    configuration = {"PauseEvalBroker": is_paused, "PreemptionConfig": {"ServiceSchedulerEnabled": True}}
    return request(name, "PUT operator/scheduler/configuration", configuration)


def end_children(cluster: WatchedCluster) -> None:
    for child in cluster.call("GET jobs?prefix=param/"):
        cluster.end_work("n1", child["ID"], "complete")


def versions() -> Iterator[Write]:
    yield registration("register a job unchanged", job("trainer", "n3", NodePool="gpu"))
    yield request("plan a job", "PUT job/web/plan", {"Job": web("b")})
    yield request("evaluate a job", "PUT job/web/evaluate", {"JobID": "web"})
    yield request("tag the current version", "PUT job/web/versions/first/tag", {"Version": 0})
    yield registration("update a job with a canary", web("b", CANARY))
    yield request("delete the tag of an old version", "DELETE job/web/versions/first/tag")
    yield request("tag an old version", "PUT job/web/versions/old/tag", {"Version": 0})
    yield client_step("a canary starts", "n1", "run")
    yield deployment_action("pause a deployment", "pause", Pause=True)
    yield deployment_action("resume a deployment", "pause", Pause=False)
    yield deployment_action("promote a deployment", "promote", All=True)
    yield client_step("an old version ends", "n1", "stop")
    yield client_step("a deployment completes", "n1", "run")
    yield request("make the current version unstable", "PUT job/web/stable", {"JobID": "web", "JobVersion": 1, "Stable": False})
    yield registration("update a job again", web("c", CANARY))
    yield deployment_action("set a canary healthy", "allocation-health", HealthyAllocationIDs=["{canary}"])
    yield deployment_action("fail a deployment", "fail")
    yield client_step("a failed canary ends", "n1", "stop")
    yield request("revert a job", "PUT job/web/revert", {"JobID": "web", "JobVersion": 0})
    yield deployment_action("set an allocation unhealthy", "allocation-health", UnhealthyAllocationIDs=["{canary}"])
    yield request("record a scaling event", "PUT job/web-a/scale", SCALING)
    yield registration("update a job in place", movable(Update={"MaxParallel": 0}))
    yield request("scale a job to its count", "PUT job/web-a/scale", SCALING | {"Count": 1})
    yield request("scale a job to 0", "PUT job/web-a/scale", SCALING | {"Count": 0})
    yield client_step("surplus work ends", "n2", "stop")
    yield request("scale a job up", "PUT job/web-a/scale", SCALING | {"Count": 1})
    yield registration("change a scaling policy", movable(Update={"MaxParallel": 0}, Scaling={"Min": 0, "Max": 5, "Enabled": True}))
    yield registration("remove a scaling policy", movable(Update={"MaxParallel": 0}, Scaling=None))


def lives() -> Iterator[Write]:
    yield registration("register a job", served("new"))
    yield client_step("a new job starts", "n1", "run")
    yield registration("register the first job of spare", served("first", "n2", Namespace="spare"))
    yield client_step("the first job of spare starts", "n2", "run")
    yield registration("update the job of apps", served("web", "n2", image="b", Namespace="apps"))
    yield request("stop a job in a deployment", "DELETE job/web?namespace=apps")
    yield client_step("the work of apps ends", "n2", "stop")
    yield request("stop a job", "DELETE job/web")
    yield client_step("a stopped job ends", "n1", "stop")
    yield request("stop a stopped job", "DELETE job/web")
    yield registration("start a stopped job", web())
    yield client_step("a restarted job starts", "n1", "run")
    yield registration("move a job to another pool", served("new", "n3", NodePool="gpu"))
    yield request("purge a running job", "DELETE job/web?purge=true")
    yield client_step("a purged job ends", "n1", "stop")
    yield request("purge a missing job", "DELETE job/web?purge=true")
    yield registration("register a purged job", web("b"))
    yield request("purge a job in a deployment", "DELETE job/web?purge=true")
    yield client_step("a job that never started ends", "n1", "stop")
    yield request("purge a stopped job", "DELETE job/web?purge=true&namespace=apps")
    yield request("collect purged jobs", "PUT system/gc")
    yield request("collect nothing", "PUT system/gc")


def batches() -> Iterator[Write]:
    yield end_of_work("batch work completes", "n1", "batch", "complete")
    yield request("dispatch a job", "PUT job/param/dispatch", {"JobID": "param"})
    yield client_step("a child starts", "n1", "run")
    yield Write("a child completes", end_children)
    yield request("force a periodic job", "PUT job/cron/periodic/force")
    yield registration("change a parameterized job", job("param", image="b", Type="batch", ParameterizedJob={"Payload": "optional"}))
    yield request("stop a periodic job", "DELETE job/cron")
    yield request("collect finished jobs", "PUT system/gc")
    yield request("purge a parameterized job", "DELETE job/param?purge=true")
    yield registration("register a job that fits nowhere", job("new", "n5"))
    yield Write("a node makes room", lambda cluster: cluster.join("n5", {"disk": 1000}))
    yield client_step("work that has waited starts", "n5", "run")
    yield registration("register a system job", job("sys", "n2", Type="system"))
    yield client_step("a system job starts", "n2", "run")
    yield request("stop a system job", "DELETE job/sys")
    yield registration("register a sysbatch job", job("once", "n2", Type="sysbatch"))
    yield broker("pause the broker", True)
    yield request("evaluate a job without a broker", "PUT job/new/evaluate", {"JobID": "new"})
    yield request("delete an evaluation", "DELETE evaluations", {"EvalIDs": ["{waiting}"]})
    yield broker("resume the broker", False)
    yield registration("register a job that evicts another", job("urgent", "n5", 1, {"EphemeralDisk": {"SizeMB": 995}}, Priority=90))
    yield client_step("evicted work ends", "n5", "stop")
