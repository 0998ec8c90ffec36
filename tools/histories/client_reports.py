"""Decides what the clients report in a step."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from chance import Json
from states import Rows, health_of, job_name

CLIENT_STEPS = ("start", "finish", "fail", "complete")
# For each node's ID, the allocations of each job on which its client can report.
Work = dict[str, list[list[Json]]]


@dataclass
class Report:
    """A real server gets the allocations with their status. The control API gets the actions that mean the same."""

    allocs: list[Json]
    status: str
    actions: list[dict[str, str]] = field(default_factory=list)

    @property
    def node_id(self) -> str:
        return str(self.allocs[0]["NodeID"])


def reports_of(rows: Rows, does: str, only: str | None = None, number: int = 0) -> list[Report]:
    """only is the name of a node or a job. number selects the node on which work fails or completes."""
    work = work_of(rows, only)
    if does == "start":
        return list(starts(rows, work))
    if does == "finish":
        # Further reports would race with a blocked evaluation.
        return list(ends(work))[:1 if rows.blocked else None]
    running = [allocs for jobs in work.values() for allocs in jobs if all(alloc["ClientStatus"] == "running" for alloc in allocs)]
    return [setting(running[number % len(running)], "failed" if does == "fail" else "complete")] if running else []


def work_of(rows: Rows, only: str | None) -> Work:
    ready = {node["ID"] for node in rows.nodes if node["Status"] == "ready"}
    work: dict[str, dict[str, list[Json]]] = {}
    for alloc in sorted(rows.allocs, key=lambda alloc: (alloc["NodeName"], alloc["JobID"])):
        is_selected = only in (None, alloc["NodeName"], job_name(alloc))
        if is_selected and alloc["NodeID"] in ready and alloc["ClientStatus"] not in ("complete", "failed"):
            work.setdefault(alloc["NodeID"], {}).setdefault(alloc["JobID"], []).append(alloc)
    return {node_id: list(jobs.values()) for node_id, jobs in work.items()}


def setting(allocs: list[Json], status: str) -> Report:
    return Report(allocs, status, [{"Step": "set", "Job": allocs[0]["JobID"], "ClientStatus": status}])


def starts(rows: Rows, work: Work) -> Iterator[Report]:
    for jobs in work.values():
        report = Report([], "running")
        for allocs in jobs:
            if awaits_health_after_update(rows, allocs):
                # The control API reports health only for allocations that are pending.
                report.actions += setting(allocs, "pending").actions
                report.allocs += allocs
            else:
                report.allocs += [alloc for alloc in allocs if (alloc["DesiredStatus"], alloc["ClientStatus"]) == ("run", "pending")]
        report.actions.append({"Step": "run"})
        if report.allocs:
            yield report


def awaits_health_after_update(rows: Rows, allocs: list[Json]) -> bool:
    return (
        all(alloc["DesiredStatus"] == "run" and health_of(alloc) is not False for alloc in allocs)
        and any(alloc["ClientStatus"] == "running" and health_of(alloc) is None for alloc in allocs)
        and rows.running_deployment(job_name(allocs[0])) is not None
    )


def ends(work: Work) -> Iterator[Report]:
    for jobs in work.values():
        stopping = [alloc for allocs in jobs for alloc in allocs if alloc["DesiredStatus"] != "run" and alloc["ClientStatus"] != "lost"]
        if stopping:
            yield Report(stopping, "complete", [{"Step": "stop"}])
        yield from (setting(allocs, "complete") for allocs in jobs if all(alloc["ClientStatus"] == "lost" for alloc in allocs))
