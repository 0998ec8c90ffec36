"""The operations that change something. The later ones can disturb the earlier ones, so their order matters."""

from collections.abc import Iterator

from chance import Json
from guarded_cluster import GuardedCluster
from guarded_jobs import JOBS
from operation import Operation
from sample_objects import AUTH_METHOD, BINDING_RULE, POLICY, ROLE, TOKEN, UNKNOWN_ID

# Each request with its body.
Requests = list[tuple[str, Json | None]]

NO_COUNT = {"Target": {"Group": "g"}, "Count": 0}
OF_VERSIONS: Requests = [
    ("DELETE job/old", None),
    ("DELETE job/old?purge=true", None),
    ("DELETE job/old?no_shutdown_delay=true", None),
    ("PUT job/old/revert", {"JobID": "old", "JobVersion": 0}),
    ("PUT job/old/stable", {"JobID": "old", "JobVersion": 1, "Stable": True}),
    ("PUT job/old/versions/second/tag", {"Version": 1}),
    ("DELETE job/old/versions/first/tag", None),
    ("PUT job/old/scale", NO_COUNT),
]
OF_VERSIONS_WITH_VOLUME: Requests = [("PUT job/old/revert", {"JobID": "old", "JobVersion": 0}), ("PUT job/old/scale", NO_COUNT)]
DEPLOYMENT_ACTIONS: dict[str, Json] = {
    "promote": {"All": True},
    "fail": {},
    "pause": {"Pause": True},
    "unblock": {},
    "allocation-health": {"HealthyAllocationIDs": ["{canary}"]},
}
OF_SPARES: Requests = [
    ("PUT node/{spare}/drain", {"DrainSpec": {"Deadline": -1}}),
    ("PUT node/{spare}/eligibility", {"Eligibility": "ineligible"}),
    ("PUT node/{spare}/evaluate", None),
    ("PUT node/{spare}/purge", None),
    ("DELETE node/pool/spare", None),
    ("DELETE namespace/spare", None),
    ("DELETE var/app/spare", None),
    ("DELETE var/app/spare?cas=1", None),
    ("PUT var/app/spare?cas=1", {"Items": {"a": "c"}}),
]
OF_ACLS: Requests = [
    ("PUT acl/policy/spare", POLICY),
    ("PUT acl/token", TOKEN),
    ("PUT acl/token/{token}", TOKEN | {"AccessorID": "{token}"}),
    ("PUT acl/role", ROLE | {"Name": "role-{n}"}),
    ("PUT acl/role/{role}", ROLE | {"ID": "{role}", "Name": "role-{n}"}),
    ("PUT acl/auth-method", AUTH_METHOD),
    ("PUT acl/auth-method/spare", AUTH_METHOD),
    ("PUT acl/binding-rule", BINDING_RULE),
    ("PUT acl/binding-rule/{rule}", BINDING_RULE | {"ID": "{rule}"}),
    *(
        ("DELETE acl/" + path, None)
        for path in ("policy/spare", "token/{token}", "role/{role}", "binding-rule/{rule}", "auth-method/spare")
    ),
]
REPEATABLE: Requests = [
    ("PUT node/pools", {"Name": "new"}),
    ("PUT node/pool/gpu", {"Name": "gpu"}),
    ("PUT namespace", {"Name": "new"}),
    ("PUT namespace/prod", {"Name": "prod"}),
    ("PUT var/other", {"Items": {"a": "b"}}),
    ("PUT acl/bootstrap", None),
    ("PUT acl/token/onetime", None),
    ("PUT acl/token/onetime/exchange", {"OneTimeSecretID": UNKNOWN_ID}),
    ("PUT acl/identity/client-introduction-token", {"NodePool": "gpu"}),
    ("PUT agent/join?address={serf}", None),
    ("PUT agent/force-leave?node=unknown", None),
    ("PUT agent/servers?address={serf}", None),
    ("PUT agent/reload", None),
    ("PUT agent/schedulers/config", {"num_schedulers": 1, "enabled_schedulers": ["service", "batch", "system", "sysbatch", "_core"]}),
    ("POST client/metadata?node_id={node}", {"Meta": {"a": "b"}}),
    ("PUT client/identity/renew?node_id={node}", {}),
    (
        "PUT operator/autopilot/configuration",
        {"CleanupDeadServers": True, "LastContactThreshold": "200ms", "ServerStabilizationTime": "10s"},
    ),
    ("DELETE operator/raft/peer?id={unknown}", None),
    ("PUT operator/scheduler/configuration", {"SchedulerAlgorithm": "binpack"}),
    ("PUT system/reconcile/summaries", None),
    ("PUT system/gc", None),
]


def write_operations() -> list[Operation]:
    return [*registrations(), *job_actions(), *version_changes(), *deployment_changes(), *other_changes()]


def registrations() -> Iterator[Operation]:
    for variant, job in JOBS.items():
        query = "?namespace=prod" if "Namespace" in job else ""
        yield from (Operation(f"PUT {path}{query}", {"Job": job}, variant) for path in ("jobs", "job/new/plan", "validate/job"))
    for path in ("jobs", "job/new", "job/new/plan", "validate/job"):
        yield Operation("PUT " + path, {"Job": JOBS["other namespace"]}, "other namespace, only in the job")
        yield Operation("PUT " + path, {"Job": JOBS["plain"], "PolicyOverride": True}, "PolicyOverride")
    yield Operation("POST job/new", {"Job": JOBS["plain"]})
    yield Operation("POST job/new", {"Job": JOBS["host volume"]}, "host volume")


def job_actions() -> Iterator[Operation]:
    for query in ("", "?namespace=prod"):
        yield Operation("PUT job/web/evaluate" + query, {"JobID": "web"})
        yield Operation("PUT job/param/dispatch" + query, {"JobID": "param"})
        yield Operation("PUT job/web/scale" + query, {"Target": {"Group": "g"}, "Message": "only an event"}, "no count")
        yield Operation("PUT var/app/new" + query, {"Items": {"a": "{n}"}})
    yield Operation("PUT job/web/evaluate", {"JobID": "web", "EvalOptions": {"ForceReschedule": True}}, "ForceReschedule")
    yield Operation("PUT job/param/dispatch/payload", "text")
    yield Operation("PUT job/{cron}/periodic/force", restore=GuardedCluster.add_periodic_job)


def version_changes() -> Iterator[Operation]:
    yield from (Operation(request, body, restore=GuardedCluster.add_versions) for request, body in OF_VERSIONS)
    yield Operation("PUT job/old/scale", NO_COUNT | {"PolicyOverride": True}, "PolicyOverride", GuardedCluster.add_versions)
    for request, body in OF_VERSIONS_WITH_VOLUME:
        yield Operation(request, body, "host volume", lambda cluster: cluster.add_versions("host volume"))


def deployment_changes() -> Iterator[Operation]:
    for action, body in DEPLOYMENT_ACTIONS.items():
        yield Operation(
            f"PUT deployment/{action}/{{running}}", {"DeploymentID": "{running}", **body}, restore=GuardedCluster.add_deployment
        )
    yield Operation("PUT allocation/{canary}/stop", restore=GuardedCluster.add_deployment)


def other_changes() -> Iterator[Operation]:
    yield Operation("DELETE service/api/{service}", restore=GuardedCluster.add_service)
    yield from (Operation(request, body, restore=GuardedCluster.add_spares) for request, body in OF_SPARES)
    yield Operation("PUT var/app/new", {"Namespace": "prod", "Items": {"a": "b"}}, "other namespace, only in the body")
    yield from (Operation(request, body, restore=GuardedCluster.add_acls) for request, body in OF_ACLS)
    yield from (Operation(request, body) for request, body in REPEATABLE)
    yield Operation("DELETE evaluations", {"Filter": 'JobID == "param"'}, restore=GuardedCluster.pause_broker)
