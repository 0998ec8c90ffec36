"""Finds out whether two servers differ in a trial, and shrinks such a trial."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from chance import Json
from playing import REJECTED, play
from sides import Side

# How often the real server must repeat a result that differs.
REPEATS = 8
# Shrinking keeps these members.
NEEDED = {
    "nodes", "job", "node", "does", "Type", "TaskGroups", "Tasks", "Name", "Count", "Driver", "LTarget", "Operand", "RTarget",
    "Weight", "Attribute", "Value", "Percent", "Label", "Source", "Hook", "rivals", "changes",
}


@dataclass
class Difference:
    trial: Json
    real: Json
    ours: Json

    def has_rejection(self) -> bool:
        return REJECTED in (*self.real.values(), *self.ours.values())


class Finding(NamedTuple):
    compared_values: int
    difference: Difference | None = None


def compare_trial(real: Side, ours: Side, trial: Json, tries: int, repeats: int = REPEATS) -> Finding:
    """A trial differs if our result does in one of its tries. It compares nothing unless the real server then always repeats its own."""
    expected = play(real, trial)
    for _ in range(tries):
        result = play(ours, trial)
        if result != expected:
            is_certain = all(play(real, trial) == expected for _ in range(repeats))
            return Finding(count_values(expected), Difference(trial, expected, result)) if is_certain else Finding(0)
    return Finding(count_values(expected))


def count_values(observed: Any) -> int:
    return sum(map(count_values, observed.values())) if isinstance(observed, dict) else 1


def shrink(real: Side, ours: Side, difference: Difference) -> Difference:
    is_steady = all(play(ours, difference.trial) == difference.ours for _ in range(3))
    smallest, earlier = difference.trial, None
    while smallest != earlier:
        earlier, index = smallest, 0
        while index < len(candidates := list(smaller(smallest))):
            found = compare_trial(real, ours, candidates[index], tries=1 if is_steady else 4, repeats=2).difference
            if found and found.has_rejection() == difference.has_rejection():
                smallest = found.trial
            else:
                index += 1
    return compare_trial(real, ours, smallest, tries=REPEATS).difference or difference


def smaller(value: Any, name: str = "") -> Iterator[Any]:
    """Yields copies of a value with one part less, or with a lower count."""
    if isinstance(value, dict):
        for key in reversed(value):
            if key not in NEEDED:
                yield {other: part for other, part in value.items() if other != key}
            yield from ({**value, key: part} for part in smaller(value[key], key))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            if len(value) > 1:
                yield value[:index] + value[index + 1:]
            yield from ([*value[:index], part, *value[index + 1:]] for part in smaller(item))
    elif name == "Count" and value > 1:
        yield from sorted({value // 2, value - 1})
