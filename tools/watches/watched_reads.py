"""The blocking queries and the event streams that wait during each write."""

import urllib.parse
from collections.abc import Iterator
from typing import NamedTuple

from chance import Json
from sample_objects import with_query


class Read(NamedTuple):
    path: str
    caller: str = ""
    body: Json | None = None

    @property
    def method(self) -> str:
        return "POST" if self.body else "GET"

    def __str__(self) -> str:
        return f"{self.method} {self.path}" + (f" as {self.caller}" if self.caller else "")


def filtered(expression: str) -> str:
    return "filter=" + urllib.parse.quote(expression)


NAMESPACES = ["", "namespace=apps", "namespace=spare", "namespace=*"]
QUERIES_OF_PATHS = {
    "nodes": ["", "prefix=05", "prefix=7f", "prefix=c0", "prefix=ee", "per_page=1", filtered("Name==n1")],
    "node/pools": ["", "prefix=gpu", "prefix=new", "prefix=zz", "per_page=1", filtered("Name==gpu")],
    "node/pool/default/jobs": NAMESPACES,
    "node/pool/gpu/jobs": ["", "namespace=*"],
    "node/pool/spare/jobs": ["", "namespace=*"],
    "jobs": [
        *NAMESPACES,
        "namespace=new",
        "prefix=web",
        "prefix=new",
        "prefix=zz",
        "prefix=web&namespace=*",
        "per_page=1",
        filtered("ID==web"),
    ],
    "jobs/statuses": [*NAMESPACES, "include_children=true", "per_page=1", "per_page=1&reverse=true", filtered("ID==web")],
    "allocations": [*NAMESPACES, "prefix={alloc.prefix}", "prefix={alloc.prefix}&namespace=*", "per_page=1", filtered("JobID==web")],
    "evaluations": [*NAMESPACES, "prefix={eval.prefix}", "per_page=1", "job=web", "status=blocked", filtered("JobID==web")],
    "evaluations/count": [*NAMESPACES, filtered("JobID==web")],
    "deployments": [*NAMESPACES, "prefix={deployment.prefix}", "per_page=1", filtered("JobID==web")],
    "scaling/policies": [*NAMESPACES, "job=web", "job=new", "type=horizontal"],
    "services": NAMESPACES,
    "service/api": [*NAMESPACES[:3], filtered("JobID==web")],
    "service/web-admin": [""],
    "service/new-admin": [""],
    "vars": [*NAMESPACES, "prefix=app", "prefix=new", "prefix=app&namespace=*", "per_page=1", filtered("Path==other")],
    "var/app/a": NAMESPACES[:2],
    "namespaces": ["", "prefix=apps", "prefix=new"],
    "acl/policies": ["", "prefix=spare", "prefix=new"],
    "acl/tokens": ["", "prefix={own.prefix}", "global=true", "per_page=1"],
    "acl/roles": ["", "prefix={role.prefix}"],
    "job/web/allocations": ["all=true"],
    "job/web/deployments": ["all=true"],
    "job/web/versions": ["diffs=true"],
    "evaluation/{eval}": ["", "related=true"],
    "evaluation/{waiting}": ["", "related=true"],
}
PARTS_OF_JOBS = [
    "",
    "/summary",
    "/allocations",
    "/evaluations",
    "/deployments",
    "/deployment",
    "/versions",
    "/submission?version=0",
    "/scale",
    "/services",
]
OTHER_PATHS = """
    job/web/submission?version=1 job/web/actions allocation/{alloc} allocation/{alloc}/services allocation/{moving}
    allocation/{moving}/services allocation/{unknown} allocation/{unknown}/services evaluation/{unknown} evaluation/{eval}/allocations
    evaluation/{waiting}/allocations deployment/{deployment} deployment/{latest} deployment/{unknown} deployment/allocations/{deployment}
    deployment/allocations/{latest} deployment/allocations/{unknown} scaling/policy/{scaling} scaling/policy/{unknown} var/app/b var/new
    var/app/new namespace/default namespace/apps namespace/spare namespace/new acl/policy/spare acl/policy/new acl/token/{own}
    acl/token/{member} acl/token/{unknown} acl/role/{role} acl/role/{unknown} acl/role/name/spare acl/role/name/new acl/auth-methods
    acl/auth-method/spare acl/auth-method/new acl/binding-rules acl/binding-rule/{rule} acl/binding-rule/{unknown}
    operator/scheduler/configuration volumes?type=csi volumes?type=host plugins?type=csi
"""
# No write changes these, so they are compared only once.
CONSTANT_PATHS = """
    status/leader status/peers regions agent/self agent/members agent/health agent/schedulers agent/schedulers/config metrics
    operator/autopilot/configuration operator/autopilot/health operator/raft/configuration operator/keyring/keys /.well-known/jwks.json
    volumes/claims volume/csi/a volume/host/{unknown} plugin/csi/a acl/token/self acl/policy/self
"""
ALL_EVENTS = "namespace=*"
SELECTIONS_OF_EVENTS = """
    topic=Node topic=Node:{n1} topic=Node:n1 topic=NodePool:gpu topic=Job topic=Job:web topic=Job:web&namespace=apps
    topic=Job:web&namespace=* topic=Job:param topic=Allocation:web topic=Allocation:{alloc} topic=Allocation:{deployment}
    topic=Allocation:{n1} topic=Evaluation:web topic=Evaluation:{deployment} topic=Evaluation:{n2} topic=Deployment:web
    topic=Deployment:{deployment} topic=Service:api topic=Service:web topic=Service:{alloc} topic=ACLToken:{own} topic=ACLPolicy:spare
    topic=ACLRole:spare topic=ACLRole:{role} topic=ACLAuthMethod:spare topic=ACLBindingRule:spare topic=*:web topic=*:spare
    topic=Job:web&topic=Job:new topic=Job&topic=Job:web topic=Node&topic=Allocation:web topic=*&topic=Job:web
    topic=Allocation:web&topic=Allocation:{deployment} topic=* namespace=apps
"""


def changing_reads() -> Iterator[Read]:
    for path, queries in QUERIES_OF_PATHS.items():
        yield from (Read(with_query(path, query)) for query in queries)
    for name in ("web", "web-a", "new", "batch", "param", "cron", "missing"):
        yield from (Read(f"job/{name}{part}") for part in PARTS_OF_JOBS)
    yield from (Read(with_query("job/web" + part, "namespace=apps")) for part in PARTS_OF_JOBS)
    yield from (Read(f"node/{{{name}}}{part}") for name in ("n1", "n2", "n4", "n5", "unknown") for part in ("", "/allocations"))
    yield from (Read(f"node/pool/{name}{part}") for name in ("default", "gpu", "spare", "new", "all") for part in ("", "/nodes"))
    yield from map(Read, OTHER_PATHS.split())
    yield Read("jobs/statuses", body={"Jobs": [{"ID": name, "Namespace": "default"} for name in ("web", "new")]})
    for path in ("jobs", "jobs/statuses", "allocations", "evaluations", "deployments", "services", "vars"):
        yield Read(path + "?namespace=*", "reader")
    yield from (Read(path, "reader") for path in ("node/pools", "namespaces", "node/{n2}/allocations"))
    yield from (Read("acl/" + path, caller) for path in ("token/self", "policy/self", "policies", "roles") for caller in ("own", "member"))
