"""Reads what is compared after each step."""

import itertools
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from chance import Json
from http_api import Api

# The keys are like "n1 node" and "j2 allocs".
State = dict[str, Any]


class Alloc(NamedTuple):
    group: str
    node: str
    version: int
    desired: str
    client: str
    marks: str
    reason: str

    @property
    def holds_room(self) -> bool:
        return self.client in ("pending", "running")

    @property
    def is_live(self) -> bool:
        return self.desired == "run" and self.holds_room


class Node(NamedTuple):
    status: str
    eligibility: str
    is_draining: bool
    pool: str


@dataclass
class Rows:
    """The part of the server's lists that belongs to one history."""

    nodes: list[Json] = field(default_factory=list)
    jobs: list[Json] = field(default_factory=list)
    allocs: list[Json] = field(default_factory=list)
    deployments: list[Json] = field(default_factory=list)
    blocked: list[Json] = field(default_factory=list)

    def live_allocs(self, job: str) -> list[Json]:
        """Their order is the same on each server."""
        live = [alloc for alloc in self.allocs if job_name(alloc) == job and summary_of(alloc).is_live]
        return sorted(live, key=lambda alloc: (summary_of(alloc), alloc["Name"]))

    def running_deployment(self, job: str) -> str | None:
        return next((row["ID"] for row in self.deployments if job_name(row) == job and row["Status"] == "running"), None)


def read_rows(api: Api) -> dict[str, Rows]:
    """Returns the rows by the prefix of their history."""
    rows: dict[str, Rows] = defaultdict(Rows)
    for table, path, key in (
        ("nodes", "nodes", "NodePool"),
        ("jobs", "jobs", "ID"),
        ("allocs", "allocations?task_states=false", "JobID"),
        ("deployments", "deployments", "JobID"),
        ("blocked", "evaluations?status=blocked", "JobID"),
    ):
        for row in api.call("GET", "/v1/" + path):
            getattr(rows[row[key].partition("-")[0] + "-"], table).append(row)
    return rows


def job_name(row: Json) -> str:
    return str(row.get("JobID", row["ID"])).partition("-")[2]


def health_of(alloc: Json) -> bool | None:
    return (alloc.get("DeploymentStatus") or {}).get("Healthy")


def summary_of(alloc: Json) -> Alloc:
    marks = {
        "migrate": alloc["DesiredTransition"].get("Migrate"),
        "canary": (alloc.get("DeploymentStatus") or {}).get("Canary"),
        "healthy": health_of(alloc) and alloc["JobType"] == "service",
        "unhealthy": health_of(alloc) is False,
    }
    return Alloc(
        group=alloc["TaskGroup"],
        node=alloc["NodeName"],
        version=alloc["JobVersion"],
        desired=alloc["DesiredStatus"],
        client=alloc["ClientStatus"],
        marks="+".join(mark for mark, is_set in marks.items() if is_set),
        reason=alloc["DesiredDescription"],
    )


class Observer:
    """Makes the states of one history."""

    def __init__(self, jobs: list[str]) -> None:
        self._jobs = jobs
        self._whole_nodes: dict[str, Json] = {}
        # Every five minutes, Nomad 1.11.3 collects ended deployments regardless of their age.
        self._deployments: dict[str, Json] = {}

    def state_of(self, api: Api, rows: Rows) -> State:
        state: State = {}
        for stub in rows.nodes:
            if self._whole_nodes.get(stub["ID"], {}).get("ModifyIndex") != stub["ModifyIndex"]:
                self._whole_nodes[stub["ID"]] = api.call("GET", "/v1/node/" + stub["ID"])
            state |= state_of_node(self._whole_nodes[stub["ID"]])
        for job in rows.jobs:
            state[f"{job_name(job)} status"] = job["Status"] + (" (stopped)" if job["Stop"] else "")
            state[f"{job_name(job)} queued"] = tuple(group["Queued"] for _, group in sorted(job["JobSummary"]["Summary"].items()))
        self._deployments |= {row["ID"]: row for row in rows.deployments}
        for name in self._jobs:
            deployments = [row for row in self._deployments.values() if job_name(row) == name]
            state[f"{name} allocs"] = sorted(summary_of(row) for row in rows.allocs if job_name(row) == name)
            state[f"{name} deployments"] = sorted((row["JobVersion"], row["Status"]) for row in deployments)
            state[f"{name} blocked"] = name in map(job_name, rows.blocked)
        return state


def state_of_node(node: Json) -> State:
    name, last_drain = node["Name"], node.get("LastDrain") or {}
    # Chance decides whether the forced drain of an empty node completes twice.
    events = [message for message, _ in itertools.groupby(event["Message"] for event in node["Events"])]
    return {
        f"{name} node": Node(node["Status"], node["SchedulingEligibility"], bool(node.get("DrainStrategy")), node["NodePool"][-1]),
        f"{name} last-drain": (last_drain.get("Status"), *sorted(last_drain.get("Meta") or {})),
        f"{name} events": events[-3:],
    }
