"""Recognizes the differences of one job that docs/compatibility.md names. The docstring of each rule names its row.

A rule checks both the situation and the form of its difference, because a wide rule hides faults.
"""

from collections.abc import Callable

from view_differences import JobDifference, beyond
from views import nodes_of


def system_job_after_failed_deployment(found: JobDifference) -> bool:
    """A paused or failed deployment of a system job: Nomad gives later versions no deployment."""
    real, ours = found.real.deployments, found.ours.deployments
    has_failed = bool(real) and real[-1].status == "failed"
    return found.job.type == "system" and has_failed and len(ours) > len(real) and ours[:len(real)] == real


def system_update_continues_after_failure(found: JobDifference) -> bool:
    """A paused or failed deployment of a system job: Nomad continues with each evaluation."""
    failed = [last.version for side in (found.real, found.ours) for last in side.deployments[-1:] if last.status == "failed"]
    return (
        found.job.type == "system"
        and len(failed) == 2
        and any(alloc.is_live and alloc.version < failed[0] for alloc in found.only_ours)
        and any(alloc.version == failed[0] for alloc in found.only_real)
    )


def exit_of_waiting_system_job(found: JobDifference) -> bool:
    """A system job that waits for a full node, or for its deployment."""
    waits = found.before.is_blocked or any(deployment.status == "running" for deployment in found.before.deployments)
    is_replaced = {(alloc.node, alloc.is_live) for alloc in found.only_real} == {(found.step.node, True)}
    return found.job.type == "system" and found.action == "fail" and waits and is_replaced and not found.only_ours


def scale_down_beside_failed_work(found: JobDifference) -> bool:
    """A service that is scaled down while its failed allocations await their reschedule."""
    return (
        found.job.type == "service"
        and found.action == "scale"
        and found.parts == {"allocs"}
        and all((alloc.desired, alloc.client) == ("run", "failed") for alloc in found.only_real)
        and [alloc._replace(desired="stop") for alloc in found.only_real] == found.only_ours
    )


def promotion_beside_failed_work(found: JobDifference) -> bool:
    """A promotion while an old allocation has failed."""
    promoted = [last.version for last in found.ours.deployments[-1:] if not last.awaits_promotion]
    return (
        bool(promoted)
        and (found.action == "promote" or found.job.auto_promote)
        and any(last.awaits_promotion for last in found.before.deployments[-1:])
        and any(alloc.version < promoted[0] and (alloc.desired, alloc.client) == ("stop", "failed") for alloc in found.only_ours)
    )


def failure_on_ineligible_node(found: JobDifference) -> bool:
    """A task that fails on an ineligible node, before another node joins."""
    closed = {name for name, node in nodes_of(found.whole.real).items() if node.eligibility == "ineligible"}
    has_failed_there = any(alloc.client == "failed" and alloc.node in closed for alloc in beyond(found.real.allocs, found.before.allocs))
    return found.parts == {"blocked"} and found.real.is_blocked and has_failed_there


def forced_drain_without_room(found: JobDifference) -> bool:
    """A forced drain without room for a service: Nomad evaluates the job again."""
    real, ours, earlier_nodes = found.real, found.ours, nodes_of(found.whole.before)
    has_ended = any(node.drain == "complete" and earlier_nodes.get(name) != node for name, node in nodes_of(found.whole.real).items())
    is_forced = found.action in ("force", "hurry", "wait") and has_ended
    is_queued_less = found.parts == {"summary"} and real.queued < ours.queued
    is_deployed_again = found.parts == {"deployments"} and real.deployments[:-1] == ours.deployments and real.deployments[-1].placed == 0
    return found.job.type == "service" and is_forced and ours.is_blocked and (is_queued_less or is_deployed_again)


def unknown_work_and_later_room(found: JobDifference) -> bool:
    """Unknown allocations of a disconnected node: Nomad places nothing when room appears later."""
    had_waited = found.before.is_blocked and found.before.number("run", "unknown") > 0
    still_waits = found.real.number("run", "unknown") > 0 and not found.only_real
    return found.job.type == "service" and had_waited and still_waits and found.ours.live > found.real.live


def replaced_unknown_work_counts(found: JobDifference) -> bool:
    """Unknown allocations of a disconnected node: Nomad counts them, so fewer run after a scale-up or another loss."""
    unknown = found.before.number("run", "unknown")
    count = found.before.stored.count if found.before.stored else 0
    was_replaced = found.job.type == "service" and unknown > 0 and found.before.live + unknown > count
    needs_more = found.action in ("lose", "fail") or (found.action == "scale" and (found.step.count or 0) > count)
    return was_replaced and needs_more and found.real.live + found.real.queued < found.ours.live + found.ours.queued


def limited_reschedule_without_room(found: JobDifference) -> bool:
    """A limited reschedule whose first attempt finds no room: Nomad does not try it again."""
    is_limited = found.job.type == "batch" or bool(found.job.reschedule_attempts)
    had_waited = found.before.is_blocked and found.before.number("run", "failed") > 0
    stays_failed = found.real.number("run", "failed") > found.ours.number("run", "failed")
    is_queued_less = found.real.queued < found.ours.queued and not found.only_ours
    return is_limited and had_waited and (stays_failed or is_queued_less)


def deployment_waits_for_replaced_unknown_work(found: JobDifference) -> bool:
    """Unknown allocations of a disconnected node: Nomad's DesiredTotal includes those that were replaced."""
    real, ours = found.real.deployments, found.ours.deployments
    return (
        found.job.type == "service"
        and found.action in ("scale", "update", "crash")
        and found.parts <= {"deployments", "job"}
        and bool(real and ours)
        and 0 < real[-1].total - ours[-1].total <= found.real.number("run", "unknown")
    )


KNOWN_OF_JOBS: list[Callable[[JobDifference], bool]] = [
    system_job_after_failed_deployment,
    system_update_continues_after_failure,
    exit_of_waiting_system_job,
    scale_down_beside_failed_work,
    promotion_beside_failed_work,
    failure_on_ineligible_node,
    forced_drain_without_room,
    unknown_work_and_later_room,
    replaced_unknown_work_counts,
    limited_reschedule_without_room,
    deployment_waits_for_replaced_unknown_work,
]
