"""Recognizes the steps at which a known difference can show. They are judged by the states of NomadNodes."""

from collections import Counter
from collections.abc import Callable

from random_histories import AMPLE_ROOM, History
from states import Alloc, Node, State


class Change:
    """What one step has done to one job."""

    def __init__(self, history: History, states: list[State], index: int, job: str) -> None:
        self.history, self.job, self.traits, self.step = history, job, history.jobs[job], history.steps[index]
        # The earlier steps, each with the state before it.
        self.past = list(zip(history.steps[:index], states, strict=False))
        self.before, self.after = states[index:index + 2]
        self.old: list[Alloc] = self.before[job + " allocs"]
        self.new: list[Alloc] = self.after[job + " allocs"]
        self.type: str = self.traits["type"]
        self.has_count = "counts" in self.traits
        self.own_action: str | None = self.step[0] if self.step[1:2] == [job] else None
        self.changed: list[Alloc] = list(Counter(self.new) - Counter(self.old))
        self.was_deploying = is_deploying(self.before, job)
        self.was_updating = len({alloc.version for alloc in self.old if alloc.desired == "run"}) > 1
        self.is_queued = any(self.after.get(job + " queued", ()))
        # These are names of nodes.
        self.live = {alloc.node for alloc in self.old if alloc.is_live}
        self.stopping = {alloc.node for alloc in self.old if alloc.holds_room and not alloc.is_live}
        self.failed = {alloc.node for alloc in self.new if (alloc.desired, alloc.client) == ("run", "failed")}
        self.draining = {name for name, node in nodes_of(self.before).items() if node.is_draining}
        self.usable = {name for name, node in nodes_of(self.after).items() if (node.status, node.eligibility) == ("ready", "eligible")}


Trigger = Callable[[Change], bool]


def is_deploying(state: State, job: str) -> bool:
    return any(status == "running" for _, status in state[job + " deployments"])


def nodes_of(state: State) -> dict[str, Node]:
    return {key.removesuffix(" node"): node for key, node in state.items() if key.endswith(" node")}


def collection_of_batch_work(change: Change) -> bool:
    return change.step == ["gc"] and "batch" in change.type and not all(alloc.is_live for alloc in change.new)


def drain_of_stopping_work(change: Change) -> bool:
    return change.has_count and change.step[0] == "drain" and change.step[1] in change.stopping - change.live - change.draining


def open_drain_beside_another(change: Change) -> bool:
    """A drain has missed the end of its last work, and one of its jobs is also on another draining node."""
    jobs = [job for job, traits in change.history.jobs.items() if traits["type"] != "system"]
    busy = {alloc.node for job in jobs for alloc in change.after[job + " allocs"] if alloc.holds_room}
    draining = {name for name, node in nodes_of(change.after).items() if node.is_draining}
    own = {alloc.node for alloc in change.new} & draining
    return change.has_count and len(own) > 1 and bool(own - busy)


def failure_without_health(change: Change) -> bool:
    lacks_health = any(alloc.client == "failed" and "healthy" not in alloc.marks for alloc in change.changed)
    return change.type == "service" and change.own_action == "fail" and change.was_deploying and lacks_health


def failure_on_ineligible_node(change: Change) -> bool:
    return change.has_count and change.own_action == "fail" and bool(change.failed - change.usable)


def placement_beside_a_failure(change: Change) -> bool:
    has_placed_there = any(alloc.client == "pending" and alloc.node in change.failed for alloc in change.changed)
    return change.own_action == "fail" and change.traits.get("reschedule") == "late" and has_placed_there


def drain_of_down_node(change: Change) -> bool:
    changed = [alloc for alloc in change.new if alloc not in change.old and alloc.node in change.live]
    return not change.has_count and any((alloc.client, alloc.marks) == ("lost", "migrate") for alloc in changed)


def failed_service_scaled_down(change: Change) -> bool:
    has_stopped_failed_work = any((alloc.desired, alloc.client) == ("stop", "failed") for alloc in change.changed)
    awaits_reschedule = change.type == "service" and change.traits.get("reschedule") == "late"
    return awaits_reschedule and change.own_action == "scale" and has_stopped_failed_work


def sticky_node_in_another_pool(change: Change) -> bool:
    before, after = nodes_of(change.before), nodes_of(change.after)
    return "sticky" in change.traits and any(before[name].pool != after[name].pool for name in change.live & before.keys() & after.keys())


def update_on_overfull_node(change: Change) -> bool:
    """A node holds more than fits while a replaced allocation stops."""
    if not change.has_count or change.own_action not in ("update", "scale"):
        return False
    history = change.history
    nodes = {step[1]: step[2] for step in history.steps if step[0] == "register" and "room" in step[2]} | history.nodes
    used = Counter(alloc.node for job in history.jobs for alloc in change.before[job + " allocs"] if alloc.holds_room)
    return any(used[name] > nodes.get(name, {}).get("room", AMPLE_ROOM) for name in change.live)


def exit_of_waiting_system_job(change: Change) -> bool:
    return change.type == "system" and change.own_action == "fail" and (change.before[change.job + " blocked"] or change.was_deploying)


def collection_before_reschedule(change: Change) -> bool:
    is_kept = any((alloc.desired, alloc.client) == ("stop", "failed") for alloc in change.new)
    return change.step == ["gc"] and change.traits.get("reschedule") == "late" and is_kept


def counts_of(change: Change) -> list[int]:
    """Only the first group is scaled. Nomad refuses that during a deployment, and the next update then sends the count."""
    stored = wanted = change.traits["counts"][0]
    for step, before in change.past:
        if step[:2] == ["scale", change.job]:
            wanted = step[2]
            stored = stored if is_deploying(before, change.job) else wanted
        elif step[:2] == ["update", change.job]:
            stored = wanted
    return [wanted if change.own_action == "update" else stored, *change.traits["counts"][1:]]


def more_new_work_than_count(change: Change) -> bool:
    if "canary" not in change.traits:
        return False
    placed = Counter(alloc.group for alloc in change.new) - Counter(alloc.group for alloc in change.old)
    groups = zip("gh", counts_of(change), change.after.get(change.job + " queued", ()), strict=False)
    return change.own_action != "scale" and any(placed[name] + queued > count for name, count, queued in groups)


def replacement_among_three_versions(change: Change) -> bool:
    versions = sorted({alloc.version for alloc in change.old if alloc.is_live})
    has_placed_oldest = any(alloc.client == "pending" and alloc.is_live and alloc.version in versions[:-2] for alloc in change.changed)
    return "canary" in change.traits and has_placed_oldest


def promotion_beside_failed_work(change: Change) -> bool:
    had_canaries, has_canaries = (any("canary" in alloc.marks and alloc.is_live for alloc in allocs) for allocs in (change.old, change.new))
    had_failed = any((alloc.desired, alloc.client) == ("run", "failed") for alloc in change.old)
    return change.step[0] in ("promote", "start") and had_canaries and not has_canaries and had_failed


def forced_drain_without_room(change: Change) -> bool:
    """A second deployment shows only in a trial that plays alone. A crowd wakes the blocked evaluation on both servers."""
    is_forced = change.step[0] == "drain" and change.step[2].get("deadline") in ("force", "passed") and change.step[1] in change.live
    return change.type == "service" and is_forced and change.was_updating and change.is_queued


def race_of_system_job_for_room(change: Change) -> bool:
    def has_got_room(job: str) -> bool:
        return bool(change.before[job + " blocked"]) and len(change.after[job + " allocs"]) > len(change.before[job + " allocs"])

    rivals = change.history.jobs.keys() - {change.job}
    return not change.has_count and change.after[change.job + " blocked"] and any(map(has_got_room, rivals))


def race_of_drain_and_deployment(change: Change) -> bool:
    has_moved = any(alloc.desired == "stop" and alloc.node in change.draining for alloc in change.changed)
    has_raced = change.type == "service" and change.step[0] == "start" and change.was_deploying and has_moved
    return has_raced and (change.is_queued or change.was_updating)


# docs/compatibility.md or tools/rare-differences.md names each of these.
DOCUMENTED: list[Trigger] = [
    collection_of_batch_work,
    drain_of_stopping_work,
    open_drain_beside_another,
    failure_without_health,
    failure_on_ineligible_node,
    placement_beside_a_failure,
    drain_of_down_node,
    failed_service_scaled_down,
    sticky_node_in_another_pool,
    update_on_overfull_node,
    exit_of_waiting_system_job,
    collection_before_reschedule,
    more_new_work_than_count,
    replacement_among_three_versions,
    promotion_beside_failed_work,
    forced_drain_without_room,
    race_of_system_job_for_room,
    race_of_drain_and_deployment,
]


def scaling_in_a_crowd(change: Change) -> bool:
    """A limit of the tool: another history wakes the real drainer, which then sees a new count before the scheduler does."""
    return change.type == "service" and change.own_action == "scale" and bool((change.live | change.stopping) & change.draining)


def reschedule_without_room(change: Change) -> bool:
    """A limit of the tool: its clients report no time of a failure, so on Nomad an attempt without room starts the delay again."""
    has_short_delay = change.has_count and change.traits.get("reschedule") in (None, "once")
    return has_short_delay and bool(change.failed) and change.is_queued


def first_trigger(history: History, states: list[State], triggers: list[Trigger]) -> tuple[int, Trigger | None]:
    """Returns the number of steps before the first trigger, and that trigger."""
    for index in range(len(history.steps)):
        changes = [Change(history, states, index, job) for job in history.jobs]
        for trigger in triggers:
            if any(map(trigger, changes)):
                return index, trigger
    return len(history.steps), None
