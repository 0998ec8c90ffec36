"""Makes, applies and names the changes of a valid object."""

import copy
import json
import re
from collections.abc import Iterator
from typing import Any

from chance import Json
from field_values import NUMBERS, TEXTS, TIME_FIELDS, TIMES, VALUES_OF_FIELDS

# New values by their paths, such as "G.Update.Canary". G is the first group, and T is its first task.
Change = dict[str, Any]
SHORT_PATHS = {"TaskGroups.0": "G", "G.Tasks.0": "T"}


def changed(value: Json, change: Change) -> Json:
    # Unlike a deep copy, this separates the blocks that occur twice.
    result: Json = json.loads(json.dumps(value))
    for path, new in change.items():
        *steps, last = re.sub(r"^G\b", "TaskGroups.0", re.sub(r"^T\b", "G.Tasks.0", path)).split(".")
        parent: Any = result
        for step in steps:
            parent = parent[int(step) if isinstance(parent, list) else step]
        parent[int(last) if isinstance(parent, list) else last] = copy.deepcopy(new)
    return result


def single_changes(value: Any, path: str = "") -> Iterator[Change]:
    """Changes each field in turn."""
    path = SHORT_PATHS.get(path, path)
    if isinstance(value, dict):
        for name, member in value.items():
            yield from single_changes(member, f"{path}.{name}" if path else name)
    elif isinstance(value, list):
        yield from single_changes(value[0], path + ".0")
    if not path:
        return
    is_item = path in SHORT_PATHS.values() or path[-1].isdigit()
    if not is_item:
        yield {path: None}
    yield from ({path: other} for other in other_values(value, path) if other != value)


def other_values(value: Any, path: str) -> list[Any]:
    if isinstance(value, dict):
        return [{}]
    if isinstance(value, list):
        return [[], [value[0]] * 2]
    if isinstance(value, bool):
        return [not value]
    special = [other for end, others in VALUES_OF_FIELDS.items() if re.search(f"({end})$", path) for other in others]
    if isinstance(value, str):
        return [*TEXTS, *(other for other in special if isinstance(other, str))]
    # Nomad: so many attempts keep the server busy for minutes.
    huge = [] if re.search("Resched.*Attempts", path) else [2**31]
    return [*(TIMES if re.search(TIME_FIELDS, path) else NUMBERS), *huge, *(other for other in special if isinstance(other, int))]


def title_of(change: Change) -> str:
    return ", ".join(f"{path}={short_text(value)}" for path, value in change.items()) or "unchanged"


def short_text(value: Any) -> str:
    if isinstance(value, list) and len(value) == 2 and value[0] == value[1]:
        return "twice"
    return re.sub(r"(.)\1{19,}", lambda run: f"{run[1]}×{len(run[0])}", json.dumps(value, ensure_ascii=False))
