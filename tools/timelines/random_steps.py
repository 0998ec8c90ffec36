"""Draws the jobs, the nodes and the next step of a timeline. A seed keeps its timeline only if the order of the draws stays."""

import dataclasses
from collections.abc import Iterator
from random import Random

from durations import HEARTBEAT_GRACE, PROGRESS_DEADLINE, RESCHEDULE_DELAY
from timeline_parts import AMPLE_ROOM, Job, Step, Timeline
from views import View

WeightedSteps = Iterator[tuple[float, Step]]
# The seconds that can pass at least after a step.
PAUSES = {"wait": [RESCHEDULE_DELAY, PROGRESS_DEADLINE], "lose": [HEARTBEAT_GRACE + 2]}
USUAL_PAUSES = [0, 0, 11]


def random_job(random: Random) -> Job:
    job_type = random.choices(["service", "batch", "system"], [7, 1.5, 1.5])[0]
    if job_type == "batch":
        return Job(job_type, random.randint(1, 3), finishes=random.random() < 0.6, disconnect=random.random() < 0.1)
    job = Job(
        job_type,
        min_healthy_time=random.choice([2, 2, 10]),
        max_parallel=random.choice([1, 1, 2]),
        auto_revert=random.random() < 0.3,
        disconnect=random.random() < 0.15,
    )
    if job_type == "system":
        return job
    canary = random.random() < 0.25
    return dataclasses.replace(
        job,
        count=random.choice([1, 2, 2, 3, 3, 4]),
        migrate_parallel=random.choice([1, 1, 2]),
        canary=canary,
        auto_promote=canary and random.random() < 0.4,
        reschedule_attempts=random.choice([*[None] * 8, 1, 0]),
    )


def random_setup(seed: int, random: Random) -> Timeline:
    jobs = {name: random_job(random) for name in "ab"[:random.randint(1, 2)]}
    node_count = random.choice([2, 2, 3])
    needed = sum(node_count if job.type == "system" else job.count for job in jobs.values())
    room = max(1, (needed + random.choice([-1, 0, 0, 1])) // node_count) if random.random() < 0.4 else AMPLE_ROOM
    rooms = {f"n{number}": room for number in range(1, 6)}
    return Timeline(seed, rooms, tuple(rooms)[:node_count], jobs)


def random_step(timeline: Timeline, view: View, random: Random) -> Step:
    """Its until is the earliest second for the comparison."""
    if not timeline.steps:
        return Step("run", job="a", count=timeline.jobs["a"].count, image=0, until=timeline.jobs["a"].min_healthy_time + 2)
    choices = list(node_steps(timeline, view, random))
    for name in timeline.jobs:
        choices += [(weight / len(timeline.jobs), step) for weight, step in job_steps(timeline, view, name, random)]
    choices.append((6 if any(is_unfinished(view, name) for name in timeline.jobs) else 1.5, Step("wait")))
    step = random.choices([step for _, step in choices], [weight for weight, _ in choices])[0]
    return dataclasses.replace(step, until=timeline.steps[-1].until + random.choice(PAUSES.get(step.action, USUAL_PAUSES)))


def is_unfinished(view: View, job: str) -> bool:
    return (
        view[job + " blocked"]
        or any(deployment.status == "running" for deployment in view[job + " deployments"])
        or any(alloc.desired == "run" and alloc.client in ("failed", "unknown") for alloc in view[job + " allocs"])
    )


def node_steps(timeline: Timeline, view: View, random: Random) -> WeightedSteps:
    """Yields what an operator or a machine could do now."""
    nodes = {name: view[name + " node"] for name in timeline.rooms if name + " node" in view}
    last_moves = {step.node: step.action for step in timeline.steps if step.action in ("lose", "return")}
    silent = {name for name, action in last_moves.items() if action == "lose"}
    busy = {alloc.node for job in timeline.jobs for alloc in view[job + " allocs"] if alloc.is_live}
    for name, node in nodes.items():
        share = (3 if name in busy else 1) / (len(nodes) + 2 * len(busy))
        if name in silent:
            yield 2.5, Step("return", name)
        else:
            yield 3 * share / (1 + len(silent)), Step("lose", name)
        if node.drain == "draining":
            yield 1.5, Step("cancel", name)
        elif node.eligibility == "ineligible":
            yield 1, Step("open", name)
        elif name not in silent:
            yield 4 * share, Step(random.choice(["drain", "drain", "hurry", "hurry", "force"]), name)
        for job in timeline.jobs:
            if name not in silent and can_fail(timeline, view, name, job):
                yield 5 * share / len(timeline.jobs), Step("fail", name, job)
    unused = [name for name in timeline.rooms if name not in timeline.first_nodes and all(step.node != name for step in timeline.steps)]
    if unused:
        yield 4 if any(view[job + " blocked"] for job in timeline.jobs) else 1, Step("add", unused[0])


def can_fail(timeline: Timeline, view: View, node: str, job: str) -> bool:
    # The control API fails all of a job on a node, and Nomad replaces several failed allocations in a random order. So only one fails.
    # Unlike a client, the control API reports no health with a failure. So only work whose health is known fails.
    allocs = [alloc for alloc in view[job + " allocs"] if alloc.node == node and alloc.client not in ("complete", "failed")]
    return len(allocs) == 1 and allocs[0].is_live and (allocs[0].healthy or timeline.jobs[job].type == "batch")


def job_steps(timeline: Timeline, view: View, name: str, random: Random) -> WeightedSteps:
    job, stored = timeline.jobs[name], view.get(name + " job")
    if stored is None or stored.stop:
        images = [step.image for step in timeline.steps if step.job == name and step.action in ("run", "update")]
        yield 3 if images else 40, Step("run", job=name, count=job.count, image=images[-1] if images else 0)
        return
    running = [deployment for deployment in view[name + " deployments"] if deployment.status == "running"]
    is_in_the_way = any(view[other + " blocked"] for other in timeline.jobs if other != name)
    yield 2.5, Step("update", job=name, count=stored.count, image=len(timeline.steps))
    yield 2, Step("crash", job=name, count=stored.count, image=len(timeline.steps))
    yield 2 if is_in_the_way else 0.5, Step("stop", job=name)
    yield 4 if is_in_the_way else 0.4, Step("purge", job=name)
    if job.type != "system":
        counts = [count for count in (0, 1, 1, 2, 2, 3, 3, 4, 4, 5) if count != stored.count]
        yield 0.3 if running else 2.5, Step("scale", job=name, count=random.choice(counts))
    if any(deployment.awaits_promotion for deployment in running) and not job.auto_promote:
        yield 8 if any(alloc.canary and alloc.healthy for alloc in view[name + " allocs"]) else 1, Step("promote", job=name)
