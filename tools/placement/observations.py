"""Reads what a server has made of a job, without the parts that chance decides."""

from collections import Counter, defaultdict

from chance import Json
from random_jobs import RANKED_TYPES
from sides import Side


def none_is_pending(evaluations: list[Json]) -> bool:
    return all(evaluation["Status"] != "pending" for evaluation in evaluations)


def has_forced_nodes(observation: Json) -> bool:
    return all("on" in group for group in observation.values())


def observe(side: Side, job: Json, before: Json | None = None) -> Json:
    """For each group: how many allocations are placed, are queued, and failed at first. Also their nodes, if these are forced."""
    path = "/v1/job/" + job["ID"]
    evaluations = side.api.read_when(path + "/evaluations", none_is_pending, until_quiet=before is not None)
    failures = min(evaluations, key=lambda evaluation: evaluation["CreateIndex"]).get("FailedTGAllocs") or {}
    allocations = side.api.call("GET", path + "/allocations")
    summary = side.api.call("GET", path + "/summary")["Summary"]
    for allocation in allocations:
        side.mark_used(allocation["NodeName"])
    observation = {}
    for group in job["TaskGroups"]:
        name = group["Name"]
        nodes = [each["NodeName"] for each in allocations if each["TaskGroup"] == name and each["DesiredStatus"] == "run"]
        seen: Json = {"placed": len(nodes)}
        if job["Type"] in RANKED_TYPES or not has_distinct_property(job, group):
            seen["queued"] = summary[name]["Queued"]
            seen["failed"] = failures[name]["CoalescedFailures"] + 1 if name in failures else 0
        if leaves_no_choice(job, group, len(nodes)) and (before is None or "on" in before[name]):
            seen["on"] = count_each(nodes)
        observation[name] = seen
    return observation


def observe_update(side: Side, job: Json) -> Json:
    """Counts the allocations on each node by their version and desired status, so an update in place differs from a replacement."""
    path = "/v1/job/" + job["ID"]
    side.api.read_when(path + "/evaluations", none_is_pending, until_quiet=True)
    nodes = defaultdict(list)
    for allocation in side.api.call("GET", path + "/allocations"):
        side.mark_used(allocation["NodeName"])
        nodes[f"{allocation['DesiredStatus']} version {allocation['JobVersion']}"].append(allocation["NodeName"])
    queued = sum(group["Queued"] for group in side.api.call("GET", path + "/summary")["Summary"].values())
    return {"queued": queued, **{state: count_each(nodes[state]) for state in sorted(nodes)}}


def observe_evictions(side: Side, job_ids: dict[str, str]) -> Json:
    evicted = {}
    for name, job_id in job_ids.items():
        allocations = side.api.call("GET", f"/v1/job/{job_id}/allocations")
        if nodes := [allocation["NodeName"] for allocation in allocations if allocation["DesiredStatus"] == "evict"]:
            evicted[name] = count_each(nodes)
    return evicted


def count_each(nodes: list[str]) -> dict[str, int]:
    return dict(Counter(sorted(nodes)))


def leaves_no_choice(job: Json, group: Json, placed: int) -> bool:
    # Without an affinity or a spread, a real server scores only a few random nodes.
    scores_all_nodes = any(owner.get("Affinities") or owner.get("Spreads") for owner in (job, group, *group["Tasks"]))
    fills_all_nodes = not has_distinct_property(job, group) and (job["Type"] not in RANKED_TYPES or placed < group["Count"])
    return scores_all_nodes or fills_all_nodes or placed == 0


def has_distinct_property(job: Json, group: Json) -> bool:
    return any(rule["Operand"] == "distinct_property" for owner in (job, group) for rule in owner.get("Constraints", []))
