"""Compares a response with the parts of it that a check expects."""

import re
from collections.abc import Iterator
from typing import Any


class Some:
    """A list that has, among others, an element like each of these."""

    def __init__(self, *elements: Any) -> None:
        self.elements = elements


def mismatches(expected: Any, actual: Any, place: str = "") -> Iterator[str]:
    """A dict expects its fields, a list its elements in order, a type a value of that type, and a pattern a string that matches it."""
    if isinstance(expected, dict) and isinstance(actual, dict):
        for name, value in expected.items():
            yield from mismatches(value, actual[name], f"{place}/{name}") if name in actual else [f"{place}/{name}: is missing"]
    elif isinstance(expected, Some) and isinstance(actual, list):
        for element in expected.elements:
            if all(any(mismatches(element, other)) for other in actual):
                yield f"{place}: has nothing like {element!r:.300}"
    elif isinstance(expected, list) and isinstance(actual, list) and len(expected) == len(actual):
        for at, (element, other) in enumerate(zip(expected, actual)):
            yield from mismatches(element, other, f"{place}/{at}")
    elif not fits(expected, actual):
        yield f"{place}: is {actual!r:.300}, not {expected!r:.300}"


def fits(expected: Any, actual: Any) -> bool:
    if isinstance(expected, type):
        return type(actual) is expected
    if isinstance(expected, re.Pattern):
        return isinstance(actual, str) and expected.fullmatch(actual) is not None
    return type(actual) is type(expected) and bool(actual == expected)
