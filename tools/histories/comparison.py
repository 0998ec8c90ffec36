"""Finds the histories in which two servers differ, and shrinks them."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from chance import Json
from crowds import Stage
from known_differences import Trigger, first_trigger
from player import Trial
from random_histories import History
from states import State

# How often each server plays a history again that differs.
REPEATS = 5
# The index of a step, the name of a node or a job, or such a name with a trait.
Part = int | str | tuple[str, str]


@dataclass
class Result:
    """The compared part of a history. It ends at its first difference, or before a trigger."""

    history: History
    real: list[State]
    ours: list[State]
    trigger: Trigger | None

    @property
    def differs(self) -> bool:
        return self.real != self.ours

    def differences(self) -> Iterator[tuple[str, Any, Any]]:
        """Yields each name with the real value and ours. Allocations that both servers have are left out."""
        for key in sorted(self.real[-1].keys() | self.ours[-1].keys()):
            real, ours = self.real[-1].get(key), self.ours[-1].get(key)
            if key.endswith(" allocs"):
                real, ours = only_in(real, ours), only_in(ours, real)
            if real != ours:
                yield key, real, ours


def only_in(allocs: Any, others: Any) -> list[str]:
    return [" ".join(map(str, alloc)).strip() for alloc in (Counter(allocs) - Counter(others)).elements()]


@dataclass
class Comparison:
    real: Stage
    ours: Stage
    avoided: list[Trigger]

    def play(self, histories: list[History]) -> list[Result]:
        results = []
        for history, states in zip(histories, self.ours.play([Trial(history) for history in histories]), strict=True):
            length, trigger = first_trigger(history, states, self.avoided)
            results.append(Result(history.first(length), [], states, trigger))
        runs = self.real.play([Trial(result.history, result.ours) for result in results])
        return [
            Result(result.history.first(len(run) - 1), run, result.ours[:len(run)], result.trigger)
            for result, run in zip(results, runs, strict=True)
        ]

    def confirm(self, suspects: list[Result]) -> list[Result]:
        """Keeps those whose real result NomadNodes never has, and the real server always has after the same past, at least twice more."""
        runs = self.ours.play([Trial(suspect.history) for suspect in suspects] * REPEATS)
        suspects = [suspect for suspect, repeats in repeats_of(suspects, runs) if not any(repeats)]
        runs = self.real.play([Trial(suspect.history, suspect.ours) for suspect in suspects] * REPEATS)
        return [suspect for suspect, repeats in repeats_of(suspects, runs) if len(repeats) >= 2 and all(repeats)]

    def shrink(self, found: Result) -> Result:
        """Tries the removal of each part, and then of as many of the needless ones as possible."""
        def is_alike(result: Result) -> bool:
            return result.differs and next(result.differences())[0] == next(found.differences())[0]

        least = found
        while True:
            parts = parts_of(least.history)
            results = self.play([without(least.history, [part]) for part in parts])
            needless = [part for part, result in zip(parts, results, strict=True) if is_alike(result)]
            results = self.play([without(least.history, needless[:count]) for count in range(len(needless), 0, -1)])
            smaller = next(filter(is_alike, results), None)
            if smaller is None:
                return least if self.confirm([least]) else found
            least = smaller


def repeats_of(suspects: list[Result], runs: list[list[State]]) -> Iterator[tuple[Result, list[bool]]]:
    """For each run with the past of a suspect: whether it has ended as the real server did."""
    for index, suspect in enumerate(suspects):
        yield suspect, [run[-1] == suspect.real[-1] for run in runs[index::len(suspects)] if run[:-1] == suspect.real[:-1]]


def parts_of(history: History) -> list[Part]:
    owners = history.jobs | history.nodes
    traits = [(name, trait) for name in owners for trait in owners[name] if trait not in ("type", "counts")]
    return [*range(len(history.steps)), *owners, *traits]


def without(history: History, parts: list[Part]) -> History:
    def remaining(owners: dict[str, Json]) -> dict[str, Json]:
        return {
            name: {trait: value for trait, value in traits.items() if (name, trait) not in parts}
            for name, traits in owners.items()
            if name not in parts
        }

    steps = [step for index, step in enumerate(history.steps) if index not in parts]
    return History(remaining(history.nodes), remaining(history.jobs), steps)
