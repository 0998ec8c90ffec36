"""Compares what both servers did, as the cells of three tables."""

import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from blocking_queries import Wake
from effects import Effects
from known_events import events_by_kind, kind_of_fields
from known_kinds import Known
from known_pages import kind_of_walk
from known_wakes import kind_of_wake
from pages import Walk, Walks
from watched_reads import ALL_EVENTS, SELECTIONS_OF_EVENTS

# The reads that are left out for a write. Nomad writes one of two ended allocations again, and chance decides which has the lower ID.
BY_CHANCE = {"revert a job": r"\{alloc[.}]|GET allocations\?per_page=1"}
MOST_MEMBERS = 8
CHARACTERS_BEFORE = 60
LONGEST_TEXT = 160


class Cell(NamedTuple):
    table: str
    row: str
    column: str
    # The text of each kind of difference. The kind is None if no rule knows it. A cell of events can have several.
    differences: dict[Known | None, str]


def cell(table: str, row: str, column: str, differences: dict[Known | None, str]) -> Cell:
    return Cell(table, row, column, {kind: text for kind, text in differences.items() if text})


def cells_of_write(real: Effects, ours: Effects) -> Iterator[Cell]:
    for each in [*wake_cells(real, ours), *event_cells(real, ours)]:
        if not (real.write in BY_CHANCE and re.search(BY_CHANCE[real.write], each.row)):
            yield each


def wake_cells(real: Effects, ours: Effects) -> Iterator[Cell]:
    for read, wake in real.wakes.items():
        text = wake_difference(wake, ours.wakes[read])
        kind = kind_of_wake(read.split()[1], real.write, wake, ours.wakes[read]) if text else None
        yield cell("wakes", read, real.write, {kind: text})


def wake_difference(real: Wake, ours: Wake) -> str:
    def text_of(wake: Wake, names: list[str]) -> str:
        return ", ".join(f"{name} {wake.parts()[name]}" for name in names)

    compared = [name for name in real.parts() if name in ours.parts()]
    different = [name for name in compared if real.parts()[name] != ours.parts()[name]]
    if not different:
        return ""
    same = [name for name in compared if name not in different]
    text = f"Nomad: {text_of(real, different)}; ours: {text_of(ours, different)}; both: {text_of(real, same)}"
    if "body" in different:
        text += "; changed: " + ", ".join(sorted(real.changed_members | ours.changed_members)[:MOST_MEMBERS])
    return text


def event_cells(real: Effects, ours: Effects) -> Iterator[Cell]:
    """Lines, fields and selections are compared only as far as the events agree, so that a difference shows once."""
    write, real_events, our_events = real.write, real.events[ALL_EVENTS], ours.events[ALL_EVENTS]
    kinds = events_by_kind(write, real_events, our_events)
    yield cell("events", "all", write, {kind: unshared(sides["Nomad"], sides["ours"]) for kind, sides in kinds.items()})
    if topics_of(real_events) == topics_of(our_events):
        yield cell("events", "lines", write, {None: unshared(real.lines, ours.lines)})
    agreed = [event for event, count in real_events.items() if count == our_events[event]]
    for event in agreed:
        text = unshared(real.fields[event], ours.fields[event])
        yield cell("events", "fields of " + " ".join(event.split()[:2]), write, {kind_of_fields(event, text): text})
    for query in SELECTIONS_OF_EVENTS.split():
        real_selected, our_selected = ([event for event in side.events[query].elements() if event in agreed] for side in (real, ours))
        yield cell("events", query, write, {None: unshared(real_selected, our_selected)})


def topics_of(events: Counter[str]) -> list[str]:
    return sorted(event.split()[0] for event in events.elements())


def unshared(real: Iterable[str], ours: Iterable[str]) -> str:
    real_counts, our_counts = Counter(real), Counter(ours)
    sides = {"Nomad": real_counts - our_counts, "ours": our_counts - real_counts}
    return "; ".join(f"only {side}: {', '.join(sorted(counts.elements()))}" for side, counts in sides.items() if counts)


def cells_of_pages(real: Walks, ours: Walks) -> Iterator[Cell]:
    for (path, query), walk in real.items():
        our_walk = ours.get((path, query), Walk("too few elements", "too few elements"))
        differences = {}
        if not walk.agrees_with(our_walk):
            text = f"Nomad: [{excerpt(walk.by_name, our_walk.by_name)}]; ours: [{excerpt(our_walk.by_name, walk.by_name)}]"
            differences[kind_of_walk(path, query, walk, our_walk)] = text
        yield cell("pages", "GET " + path, query, differences)


def excerpt(text: str, other: str) -> str:
    """The part around the first difference."""
    start = max(0, len(os.path.commonprefix([text, other])) - CHARACTERS_BEFORE)
    end = start + LONGEST_TEXT
    return ("…" if start else "") + text[start:end] + ("…" if len(text) > end else "")
