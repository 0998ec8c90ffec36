"""Plays a trial on one server."""

import uuid

from chance import Json
from http_api import ApiError
from observations import has_forced_nodes, observe
from sides import Side
from trials import job_of

REJECTED = "rejected"


def play(side: Side, trial: Json) -> Json:
    """Returns the observation after each part of the trial."""
    # Shrinking can remove the node of the event.
    event = trial["event"] if "event" in trial and trial["event"]["node"] in trial["nodes"] else {}
    side.arrange(nodes_before(event, trial["nodes"]))
    side.api.call("PUT", "/v1/operator/scheduler/configuration", {"SchedulerAlgorithm": "binpack", **trial.get("scheduler", {})})
    job = job_of(trial, str(uuid.uuid4()))
    if not register(side, job):
        return {"job": REJECTED}
    result = {"job": observe(side, job)}
    if event and (has_forced_nodes(result["job"]) or not depends_on_nodes(event, job)):
        side.cause(event["does"], event["node"], trial["nodes"][event["node"]] | event.get("traits", {}))
        result["event"] = observe(side, job, result["job"])
    side.api.call("DELETE", f"/v1/job/{job['ID']}?purge=true")
    return result


def register(side: Side, job: Json) -> bool:
    try:
        side.api.call("PUT", "/v1/jobs", {"Job": job})
    except ApiError:
        return False
    return True


def nodes_before(event: Json, nodes: dict[str, Json]) -> dict[str, Json]:
    before = dict(nodes)
    if event.get("does") == "join":
        del before[event["node"]]
    elif event.get("does") == "eligible":
        before[event["node"]] = nodes[event["node"]] | {"ineligible": True}
    return before


def depends_on_nodes(event: Json, job: Json) -> bool:
    """Whether even the numbers after the event depend on where the allocations were."""
    return bool(event["does"] == "meta" or (event["does"] in ("drain", "purge") and job["Type"] != "service"))
