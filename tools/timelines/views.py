"""Reads what a client sees of a server, without what chance decides."""

import itertools
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, NamedTuple

from chance import Json
from http_api import Api

# The keys are like "n1 node" and "a allocs".
View = dict[str, Any]
ALLOCATIONS = "/v1/allocations?task_states=false"
NOT_COMPARED = -1


class Node(NamedTuple):
    status: str
    eligibility: str
    drain: str


@dataclass(frozen=True)
class StoredJob:
    status: str
    version: int
    count: int
    stable: bool
    stop: bool


class Alloc(NamedTuple):
    node: str
    version: int
    desired: str
    client: str
    healthy: bool
    canary: bool

    @property
    def is_live(self) -> bool:
        return self.desired == "run" and self.client in ("pending", "running")

    @property
    def awaits_reschedule(self) -> bool:
        return self.desired == "run" and self.client == "failed"


class Deployment(NamedTuple):
    version: int
    status: str
    total: int
    placed: int
    healthy: int
    awaits_promotion: bool
    failure: str

    def without_counters(self) -> "Deployment":
        return self._replace(placed=NOT_COMPARED, healthy=NOT_COMPARED)


def read_view(api: Api, job_names: Iterable[str]) -> View:
    view: View = {}
    for node in api.call("GET", "/v1/nodes"):
        view[node["Name"] + " node"] = Node(node["Status"], node["SchedulingEligibility"], (node.get("LastDrain") or {}).get("Status", ""))
    for stub in api.call("GET", "/v1/jobs"):
        name, job = stub["ID"], api.call("GET", "/v1/job/" + stub["ID"])
        view[name + " job"] = StoredJob(job["Status"], job["Version"], job["TaskGroups"][0]["Count"], job["Stable"], job["Stop"])
        view[name + " summary"] = {kind: number for kind, number in sorted(stub["JobSummary"]["Summary"]["g"].items()) if number}
    allocs = api.call("GET", ALLOCATIONS)
    deployments = sorted(api.call("GET", "/v1/deployments"), key=lambda row: row["CreateIndex"])
    blocked = api.call("GET", "/v1/evaluations?status=blocked")
    for name in job_names:
        view[name + " allocs"] = sorted(alloc_of(row) for row in allocs if row["JobID"] == name)
        view[name + " deployments"] = with_only_latest_counters([deployment_of(row) for row in deployments if row["JobID"] == name])
        view[name + " blocked"] = any(row["JobID"] == name for row in blocked)
    return view


def alloc_of(row: Json) -> Alloc:
    """Health and canary are left out for work that has ended or should stop."""
    desired, client = row["DesiredStatus"], row["ClientStatus"]
    is_wanted = desired == "run" and client in ("pending", "running", "unknown")
    marks = (row.get("DeploymentStatus") or {}) if is_wanted else {}
    return Alloc(row["NodeName"], row["JobVersion"], desired, client, bool(marks.get("Healthy")), bool(marks.get("Canary")))


def deployment_of(row: Json) -> Deployment:
    group = row["TaskGroups"]["g"]
    return Deployment(
        version=row["JobVersion"],
        status=row["Status"],
        total=group["DesiredTotal"],
        placed=group["PlacedAllocs"],
        healthy=group["HealthyAllocs"],
        awaits_promotion=group["DesiredCanaries"] > 0 and not group["Promoted"],
        failure=row["StatusDescription"] if row["Status"] == "failed" else "",
    )


def with_only_latest_counters(deployments: list[Deployment]) -> list[Deployment]:
    """Nomad: the replacement of an old version can count towards that version's ended deployment, which has no effect."""
    return [deployment.without_counters() for deployment in deployments[:-1]] + deployments[-1:]


def nodes_of(view: View) -> dict[str, Node]:
    return {key.removesuffix(" node"): node for key, node in view.items() if key.endswith(" node")}


def agreeing_steps(one: list[View], other: list[View]) -> int:
    return sum(1 for _ in itertools.takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False)))
