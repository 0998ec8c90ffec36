"""Draws the optional parts of a trial. Each draw changes all later ones, so a seed keeps its trial only if their order stays."""

from collections.abc import Callable
from random import Random
from typing import Any

Json = dict[str, Any]
# For each name: the chance that it is present, and its possible values.
Chances = dict[str, tuple[float, list[Any]]]


def some(random: Random, chances: Chances) -> Json:
    return {name: random.choice(values) for name, (chance, values) in chances.items() if random.random() < chance}


def few(random: Random, chance: float, draw: Callable[[], Json]) -> list[Json]:
    """Draws nothing, or one part, or sometimes two."""
    if random.random() >= chance:
        return []
    return [draw() for _ in range(random.choice([1, 1, 1, 2]))]


def without_empty(**fields: Any) -> Json:
    return {name: value for name, value in fields.items() if value not in ([], {}, None)}
