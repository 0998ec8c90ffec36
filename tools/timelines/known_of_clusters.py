"""Recognizes the differences of nodes, or of several jobs, that docs/compatibility.md names. The docstring of each rule names its row.

A rule checks both the situation and the form of its difference, because a wide rule hides faults.
"""

from collections.abc import Callable

from view_differences import Difference, JobView, beyond
from views import View, nodes_of


def forced_drain_beside_another(found: Difference) -> bool:
    """A forced drain, beside a drain with a deadline: it can stay open."""
    name = found.step.node
    return (
        found.step.action == "force"
        and name + " node" in found.keys
        and drain_of(found.real, name) == "draining"
        and any(node.drain == "draining" for other, node in nodes_of(found.before).items() if other != name)
    )


def drain_misses_the_end(found: Difference) -> bool:
    """A drain that misses the end of an allocation while the server batches its moves. Only system jobs are left on the node."""
    names = [key.removesuffix(" node") for key in found.keys if key.endswith(" node")]
    if len(names) != 1 or (drain_of(found.real, names[0]), drain_of(found.ours, names[0])) != ("draining", "complete"):
        return False
    jobs = [name for name, job in found.timeline.jobs.items() if job.type != "system"]
    allocs = [alloc for job in jobs for alloc in JobView.of(found.real, job).allocs]
    changed = [alloc for job in jobs for alloc in beyond(JobView.of(found.real, job).allocs, JobView.of(found.before, job).allocs)]
    desires = [alloc.desired for alloc in changed if alloc.node == names[0]]
    is_batched = set(desires) == {"run", "stop"} or desires.count("stop") > 1
    is_empty = not any(alloc.node == names[0] and alloc.client in ("pending", "running", "unknown") for alloc in allocs)
    return is_empty and is_batched and not any(key.partition(" ")[0] in jobs for key in found.keys)


def race_for_room(found: Difference) -> bool:
    """Room for which several jobs compete: both want more, and each server gives the same places to another one."""
    real = [JobView.of(found.real, name) for name in found.timeline.jobs]
    ours = [JobView.of(found.ours, name) for name in found.timeline.jobs]
    pairs = list(zip(real, ours, strict=True))
    return (
        len(pairs) == 2
        and all(one.live != other.live for one, other in pairs)
        and places_of(real) == places_of(ours)
        and all(min(pair, key=lambda job: job.live).is_blocked for pair in pairs)
    )


def update_stops_replaced_unknown_work(found: Difference) -> bool:
    """Unknown allocations of a disconnected node: an update in Nomad can stop one that was replaced, so its node goes down."""
    real, ours = (JobView.of(view, found.step.job).allocs for view in (found.real, found.ours))
    stopped, kept = beyond(real, ours), beyond(ours, real)
    allowed = {f"{found.step.job} allocs", f"{found.step.job} deployments", *(alloc.node + " node" for alloc in kept)}
    return (
        found.step.action in ("update", "crash")
        and set(found.keys) <= allowed
        and {(alloc.desired, alloc.client) for alloc in kept} == {("run", "unknown")}
        and [alloc._replace(desired="stop", healthy=False) for alloc in kept] == stopped
    )


def drain_of(view: View, name: str) -> str:
    node = nodes_of(view).get(name)
    return node.drain if node else ""


def places_of(jobs: list[JobView]) -> list[str]:
    return sorted(alloc.node for job in jobs for alloc in job.allocs if alloc.is_live)


KNOWN_OF_CLUSTERS: list[Callable[[Difference], bool]] = [
    forced_drain_beside_another,
    drain_misses_the_end,
    race_for_room,
    update_stops_replaced_unknown_work,
]
