"""Gives a cluster the objects that exist before the first write."""

from sample_objects import AUTH_METHOD, BINDING_RULE, POLICY, RARELY, ROLE, VARIABLE
from watched_cluster import SCHEDULED, WatchedCluster
from watched_jobs import job, movable, served, web

READER_RULES = """
    namespace "apps" { policy = "read" variables { path "*" { capabilities = ["list", "read"] } } }
    node { policy = "read" }
    node_pool "gpu*" { policy = "read" }
"""
# A word gets the oldest element of its list.
FIRST_ELEMENTS = {
    "alloc": "job/web/allocations",
    "moving": "job/web-a/allocations",
    "eval": "job/web/evaluations",
    "deployment": "job/web/deployments",
    "scaling": "scaling/policies?job=web",
}


def add_basics(cluster: WatchedCluster) -> None:
    for name in ("apps", "apps-a", "spare"):
        cluster.call("PUT namespace", {"Name": name})
    for name in ("gpu", "gpu-a", "spare"):
        cluster.call("PUT node/pools", {"Name": name})
    cluster.join("n1")
    cluster.join("n2")
    cluster.join("n3", {"pool": "gpu"})
    cluster.join("n4", {"datacenter": "dc3"})
    for path in ("app/a", "app/b", "other", "app/a?namespace=apps"):
        cluster.call("PUT var/" + path, VARIABLE)
    cluster.call("PUT acl/policy/reader", {"Name": "reader", "Rules": READER_RULES})
    cluster.call("PUT acl/policy/spare", POLICY)
    cluster.call("PUT acl/auth-method", AUTH_METHOD)
    cluster.ids["role"] = cluster.call("PUT acl/role", ROLE)["ID"]
    cluster.ids["rule"] = cluster.call("PUT acl/binding-rule", BINDING_RULE)["ID"]


def prepare_for_writes(cluster: WatchedCluster) -> None:
    add_basics(cluster)
    cluster.add_token("reader")
    cluster.add_token("member", Policies=[], Roles=[{"Name": "spare"}])
    cluster.add_token("own", Policies=["spare"])
    cluster.place(web(), movable(), served("web", "n2", Namespace="apps"), job("trainer", "n3", NodePool="gpu"), job("batch", Type="batch"))
    cluster.place(job("param", Type="batch", ParameterizedJob={"Payload": "optional"}), job("cron", Type="batch", Periodic=RARELY))
    for node in ("n1", "n2", "n3"):
        cluster.act(node, "run")
        cluster.settle(SCHEDULED)
    for word, path in FIRST_ELEMENTS.items():
        cluster.note(word, path, position=0)
    for word in ("alloc", "eval", "deployment", "own", "role"):
        cluster.ids[word + ".prefix"] = cluster.ids[word][:8]


def note_newest(cluster: WatchedCluster) -> None:
    cluster.note("latest", "job/web/deployments")
    cluster.note("canary", "job/web/allocations")
    cluster.note("waiting", "job/new/evaluations")
