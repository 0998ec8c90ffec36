"""Plays a trial on one server."""

import uuid

from chance import Json
from observations import has_forced_nodes, observe, observe_evictions, observe_update
from sequels import new_version, predictable
from sides import Side
from trials import job_of

REJECTED = "rejected"


def play(side: Side, trial: Json) -> Json:
    """Returns the observation after each part of the trial."""
    side.api.call("PUT", "/v1/operator/scheduler/configuration", {"SchedulerAlgorithm": "binpack", **trial.get("scheduler", {})})
    result = play_sequel(side, trial) if "rivals" in trial or "changes" in trial else play_event(side, trial)
    side.purge_jobs()
    return result


def play_event(side: Side, trial: Json) -> Json:
    # Shrinking can remove the node of the event.
    event = trial["event"] if "event" in trial and trial["event"]["node"] in trial["nodes"] else {}
    side.arrange(nodes_before(event, trial["nodes"]))
    job = job_of(trial, str(uuid.uuid4()))
    if not side.register(job):
        return {"job": REJECTED}
    result = {"job": observe(side, job)}
    if event and (has_forced_nodes(result["job"]) or not depends_on_nodes(event, job)):
        side.cause(event["does"], event["node"], trial["nodes"][event["node"]] | event.get("traits", {}))
        result["event"] = observe(side, job, result["job"])
    return result


def play_sequel(side: Side, trial: Json) -> Json:
    side.arrange(trial["nodes"])
    first = predictable(trial["job"], str(uuid.uuid4()))
    steps = {"job": first}
    for number, rival in enumerate(trial.get("rivals", []), 1):
        steps[f"rival {number}"] = predictable(rival, str(uuid.uuid4()))
    if "changes" in trial:
        steps["new version"] = new_version(first, trial["changes"])
    result: Json = {}
    for name, job in steps.items():
        side.start_allocations()
        if not side.register(job):
            return result | {name: REJECTED}
        earlier = {step: steps[step]["ID"] for step in result}
        result[name] = observe_update(side, job) if name == "new version" else observe(side, job)
        if name == "new version" or not has_forced_nodes(result[name]):
            break
        if evicted := observe_evictions(side, earlier):
            result["evicted"] = evicted
            # Several jobs would compete for the remaining room in a random order.
            if len(earlier) == 1:
                result["job after its eviction"] = observe_update(side, first)
            break
    return result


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
