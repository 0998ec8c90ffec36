"""Describes a timeline and its difference in a few lines."""

import dataclasses
from collections.abc import Iterator

from timeline_parts import AMPLE_ROOM, Job, Step, Timeline
from view_differences import Difference, beyond
from views import NOT_COMPARED, Alloc, Deployment, Node, StoredJob


def lines_of(difference: Difference) -> Iterator[str]:
    timeline = difference.timeline
    yield setup_of(timeline)
    starts = [0, *(step.until for step in timeline.steps)]
    yield ", ".join([*map(step_text, starts, timeline.steps), f"{starts[-1]}s:"])
    for key in difference.keys:
        real, ours = difference.real.get(key), difference.ours.get(key)
        if isinstance(real, list) and isinstance(ours, list):
            real, ours = beyond(real, ours), beyond(ours, real)
        yield f"  {key}: real {text_of(real)} | ours {text_of(ours)}"


def setup_of(timeline: Timeline) -> str:
    room = timeline.rooms["n1"]
    parts = [" ".join(timeline.first_nodes) + (f" with room for {room} each" if room < AMPLE_ROOM else "")]
    for name, job in timeline.jobs.items():
        usual = dataclasses.asdict(Job(job.type))
        traits = [key if value is True else f"{key}={value}" for key, value in dataclasses.asdict(job).items() if value != usual[key]]
        parts.append(" ".join([f"{name}: {job.type}", *traits]))
    return "; ".join(parts)


def step_text(start: int, step: Step) -> str:
    return " ".join(filter(None, [f"{start}s", step.action, step.job, step.node, f"to {step.count}" if step.action == "scale" else ""]))


def text_of(value: object) -> str:
    match value:
        case Alloc():
            marks = [mark for mark, has_it in (("healthy", value.healthy), ("canary", value.canary)) if has_it]
            return " ".join([f"{value.node} v{value.version} {value.desired}/{value.client}", *marks])
        case Deployment():
            promotion = ", not promoted" if value.awaits_promotion else ""
            counters = "" if value.placed == NOT_COMPARED else f", {value.placed} placed, {value.healthy} healthy"
            return f"v{value.version} {value.failure or value.status} ({value.total} desired{counters}{promotion})"
        case Node():
            return text_of(value._asdict())
        case StoredJob():
            return text_of(dataclasses.asdict(value))
        case list():
            return "; ".join(map(text_of, value)) or "-"
        case dict():
            return " ".join(f"{name}={member}" for name, member in value.items())
    return str(value)
