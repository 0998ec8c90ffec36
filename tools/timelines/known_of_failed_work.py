"""Recognizes the differences of a job with failed allocations that docs/compatibility.md names.

The docstring of each rule names its row. A rule checks both the situation and the form of its difference, because a wide rule hides faults.
"""

from collections.abc import Callable

from view_differences import JobDifference
from views import nodes_of


def scale_down_beside_failed_work(found: JobDifference) -> bool:
    """A service that is scaled down while its failed allocations await their reschedule: Nomad keeps them, or its deployment does."""
    before, real, ours = found.before, found.real, found.ours
    is_lowered = before.stored is not None and ours.stored is not None and ours.stored.count < before.stored.count
    keeps_failed = real.failed > ours.failed and real.live <= ours.live
    counts_failed = real.live == ours.live and 0 < real.total - ours.total <= before.failed
    return found.job.type == "service" and is_lowered and before.failed > 0 and (keeps_failed or counts_failed)


def promotion_beside_failed_work(found: JobDifference) -> bool:
    """A promotion while an old allocation has failed."""
    promoted = [last.version for last in found.ours.deployments[-1:] if not last.awaits_promotion]
    return (
        bool(promoted)
        and (found.action == "promote" or found.job.auto_promote)
        and any(last.awaits_promotion for last in found.before.deployments[-1:])
        and any(alloc.version < promoted[0] and (alloc.desired, alloc.client) == ("stop", "failed") for alloc in found.only_ours)
    )


def replacement_after_promotion(found: JobDifference) -> bool:
    """A promotion while an old allocation has failed: Nomad stops the canary, and then replaces the failed one."""
    latest = found.real.stored.version if found.real.stored else 0
    has_stopped_one = [(alloc.version, alloc.desired, alloc.client) for alloc in found.only_real] == [(latest, "stop", "complete")]
    return found.job.auto_promote and found.action == "update" and found.before.failed > 0 and has_stopped_one and not found.only_ours


def failure_on_ineligible_node(found: JobDifference) -> bool:
    """A task that fails on an ineligible node, before another node joins."""
    closed = {name for name, node in nodes_of(found.whole.real).items() if node.eligibility == "ineligible"}
    has_failed_there = any(alloc.client == "failed" and alloc.node in closed for alloc in found.real.allocs)
    return found.parts == {"blocked"} and found.real.is_blocked and has_failed_there


def limited_reschedule_without_room(found: JobDifference) -> bool:
    """A limited reschedule whose first attempt finds no room: Nomad does not try it again."""
    is_limited = found.job.type == "batch" or bool(found.job.reschedule_attempts)
    had_waited = found.before.is_blocked and found.before.failed > 0
    stays_failed = found.real.failed > found.ours.failed
    is_queued_less = found.real.queued < found.ours.queued and not found.only_ours
    return is_limited and had_waited and (stays_failed or is_queued_less)


def further_attempt_of_batch_work(found: JobDifference) -> bool:
    """A limited reschedule that finds no room: in Nomad, crashing batch work that has waited can get one more attempt."""
    only_crashes = all(alloc.awaits_reschedule for alloc in found.only_ours)
    is_pending = found.parts == {"job"} and found.real.stored is not None and found.real.stored.status == "pending"
    has_more = len(found.only_real) > len(found.only_ours) and all(alloc.client == "failed" for alloc in found.only_real)
    is_dead_here = found.ours.stored is not None and found.ours.stored.status == "dead"
    return found.job.type == "batch" and found.action == "crash" and is_dead_here and only_crashes and (is_pending or has_more)


def stops_beside_failed_work(found: JobDifference) -> bool:
    """A node that drains or is down, with a failed allocation whose replacement has no room: Nomad stops nothing there."""
    stuck = unusable_nodes_with_failed_work(found)
    kept = sorted((alloc.node, alloc.version) for alloc in found.only_real if alloc.node in stuck and alloc.desired == "run")
    stopped = sorted((alloc.node, alloc.version) for alloc in found.only_ours if alloc.desired == "stop")
    return found.real.is_blocked and kept == stopped and 0 < len(kept) == len(found.only_real) == len(found.only_ours)


def queue_beside_failed_work(found: JobDifference) -> bool:
    """A node that drains or is down, with a failed allocation whose replacement has no room: Nomad's next attempt queues fewer."""
    return found.parts == {"summary"} and 0 < found.real.queued < found.ours.queued and bool(unusable_nodes_with_failed_work(found))


def version_of_unplaced_failed_work(found: JobDifference) -> bool:
    """A failed allocation whose replacement finds no room: in Nomad, it shows the latest version."""
    latest = found.real.stored.version if found.real.stored else 0
    return (
        found.parts == {"allocs"}
        and found.real.is_blocked
        and all(alloc.awaits_reschedule for alloc in found.only_ours)
        and [alloc._replace(version=latest) for alloc in found.only_ours] == found.only_real
    )


def node_beside_failed_work(found: JobDifference) -> bool:
    """The node of a new allocation, while a failed one awaits its reschedule: Nomad avoids the node of that one."""
    real, ours = (sorted(alloc._replace(node="") for alloc in allocs) for allocs in (found.only_real, found.only_ours))
    had_failures = {alloc.node for alloc in found.ours.allocs if alloc.client == "failed"}
    has_waited = found.before.failed > 0 or found.action == "fail"
    return found.parts == {"allocs"} and real == ours and has_waited and all(alloc.node in had_failures for alloc in found.only_ours)


def unusable_nodes_with_failed_work(found: JobDifference) -> set[str]:
    unusable = {name for name, node in nodes_of(found.whole.real).items() if (node.status, node.eligibility) != ("ready", "eligible")}
    return unusable & {alloc.node for alloc in found.real.allocs if alloc.awaits_reschedule}


KNOWN_OF_FAILED_WORK: list[Callable[[JobDifference], bool]] = [
    scale_down_beside_failed_work,
    promotion_beside_failed_work,
    replacement_after_promotion,
    failure_on_ineligible_node,
    limited_reschedule_without_room,
    further_attempt_of_batch_work,
    stops_beside_failed_work,
    queue_beside_failed_work,
    version_of_unplaced_failed_work,
    node_beside_failed_work,
]
