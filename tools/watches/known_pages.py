"""Recognizes the known differences of lists."""

import re
import urllib.parse

from known_kinds import Known
from pages import Walk


def kind_of_walk(path: str, query_text: str, real: Walk, ours: Walk) -> Known | None:
    query = dict(urllib.parse.parse_qsl(query_text, keep_blank_values=True))
    if path == "service/api":
        # Takes the namespace out of Nomad's tokens.
        real = Walk(*(re.sub(r"-> \w+\.<", "-> <", text) for text in real))
        if real.agrees_with(ours) or (query.get("next_token") == "default." and not ours.by_name):
            return Known.SERVICE_TOKEN
    if path == "vars" and real.by_name == ours.by_name + "failed to parse parameters":
        return Known.SHORTER_ERROR
    is_reversed = path in ("vars", "service/api") and query.get("reverse") == "true"
    if is_reversed and ("next_token" in query or first_page(real).agrees_with(first_page(ours))):
        return Known.RARE_PARAMETERS
    if (
        path == "evaluations/count"
        and query.get("filter") == "Missing == 1"
        and real.by_name == "count 0"
        and ours.by_name.startswith("400 ")
    ):
        return Known.RARE_PARAMETERS
    if path.startswith("volumes") and query.get("filter") == "CreateIndex ==" and real.by_name.startswith("400 ") and not ours.by_name:
        return Known.RARE_PARAMETERS
    return None


def first_page(walk: Walk) -> Walk:
    return Walk(*(text.partition(" | ")[0] for text in walk))
