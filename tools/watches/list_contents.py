"""Fills the lists, so that their order depends on no race."""

from first_objects import add_basics
from listings import LISTINGS
from sample_objects import AUTH_METHOD, BINDING_RULE, POLICY, ROLE, TOKEN, VARIABLE, with_query
from watched_cluster import SCHEDULED, WatchedCluster
from watched_jobs import job, served

# So many jobs and tokens that some random IDs begin alike.
BULK = 200
SERVED_JOBS = [("apps", "web"), ("apps", "web-a"), ("apps", "x"), ("apps-a", "web"), ("apps-a", "x"), ("default", "web")]
WEB_COUNT = 6


def fill_lists(cluster: WatchedCluster) -> dict[str, str]:
    """Returns for each path the next token of its second element, which has been deleted."""
    add_basics(cluster)
    deleted_tokens = add_and_delete(cluster)
    add_jobs(cluster)
    first, second, *_ = cluster.call("GET service/api")
    cluster.ids["alloc"] = first["AllocID"]
    deleted_tokens["service/api"] = second_token(cluster, "service/api")
    cluster.call("DELETE service/api/" + second["ID"])
    add_acl_objects(cluster)
    add_bulk(cluster)
    return deleted_tokens


def second_token(cluster: WatchedCluster, path: str) -> str:
    return cluster.send("GET " + with_query(path, "per_page=1")).next_token


def add_and_delete(cluster: WatchedCluster) -> dict[str, str]:
    cluster.add_token("gone")
    cluster.add_token("reader")
    cluster.join("n9", {"datacenter": "dc3"})
    cluster.call("PUT node/pools", {"Name": "b"})
    cluster.call("PUT var/app/aa", VARIABLE)
    cluster.place(job("a", "n2"), job("b", "n2"), job("c", "n2"))
    tokens = {listing.path: second_token(cluster, listing.path) for listing in LISTINGS if "{" not in listing.path}
    for request in ("DELETE acl/token/{gone}", "PUT node/{n9}/purge", "DELETE node/pool/b", "DELETE var/app/aa", "DELETE job/b?purge=true"):
        cluster.call(request)
    cluster.settle(SCHEDULED)
    cluster.act("n2", "stop")
    cluster.call("PUT system/gc")
    cluster.settle(SCHEDULED)
    return tokens


def add_jobs(cluster: WatchedCluster) -> None:
    for namespace, name in SERVED_JOBS:
        cluster.place(served(name, "n1", WEB_COUNT if namespace == "default" else 1, Namespace=namespace))
        # Deployments that complete together do so in a random order.
        cluster.act("n1", "run")
        cluster.settle(SCHEDULED)
        cluster.call(f"PUT var/app/{name}?namespace={namespace}", VARIABLE)
    cluster.place(*(job(name, "n2") for name in ("web-a", "web.b", "Web")))
    for note in "bcde":
        # Each is an update in place, with a deployment.
        cluster.place(served("web", "n1", WEB_COUNT, Constraints=[{"LTarget": "${node.class}", "Operand": "!=", "RTarget": note}]))
        cluster.settle(SCHEDULED)
    cluster.note("eval", "job/web/evaluations", TriggeredBy="job-register")
    cluster.note("deployment", "job/web/deployments")


def add_acl_objects(cluster: WatchedCluster) -> None:
    for name in "rstuv":
        cluster.call(f"PUT acl/policy/{name}", POLICY | {"Name": name})
        cluster.call("PUT acl/role", ROLE | {"Name": name})
        cluster.call("PUT acl/auth-method", AUTH_METHOD | {"Name": name})
        cluster.call("PUT acl/binding-rule", BINDING_RULE | {"Description": name})
        cluster.add_token(name, Global=True)


def add_bulk(cluster: WatchedCluster) -> None:
    names = [f"z{number:03}" for number in range(BULK)]
    cluster.send_all([cluster.encode("PUT jobs", {"Job": job(name, "n2")}) for name in names[:-1]])
    cluster.place(job(names[-1], "n2"))
    cluster.send_all([cluster.encode("PUT acl/token", TOKEN | {"Name": name}) for name in names])
    cluster.settle(SCHEDULED)
