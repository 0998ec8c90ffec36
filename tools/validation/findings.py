"""Reads what a server has found wrong in a case, and compares that with the other server."""

import json
import re
from typing import NamedTuple

from cases import JOB_VALIDATION, Case
from http_api import DROPPED, Api

HEADING = re.compile(r'Task (group )?\w+ validation failed:|(Group|Task) "\w+" has warnings:')
LONGEST_TEXT = 400


class Findings(NamedTuple):
    status: int
    errors: frozenset[str]
    warnings: frozenset[str] = frozenset()


def findings_of(api: Api, case: Case) -> Findings:
    status, text = api.try_asking("PUT", case.path, case.body)
    if status == DROPPED:
        return Findings(status, frozenset(["the connection was dropped"]))
    if status != 200:
        return Findings(status, messages_of(text or "no message"))
    result = json.loads(text) if case.path == JOB_VALIDATION else {}
    return Findings(status, messages_of(result.get("Error") or ""), messages_of(result.get("Warnings") or ""))


def messages_of(text: str) -> frozenset[str]:
    """The single messages, without their order, their count and the memory addresses in them."""
    text = re.sub(r"\d+ (errors? occurred|warnings?):", "\n", re.sub(r"0x[0-9a-f]{6,}", "0x", text))
    return frozenset(filter(None, (line.strip().removeprefix("*").strip() for line in text.splitlines())))


def difference_of(real: Findings, ours: Findings) -> tuple[str, str] | None:
    """Returns its kind and its text."""
    if real.errors and not ours.errors:
        return "lax", unshared(real.errors, ours.errors)
    if ours.errors and not real.errors:
        return "strict", unshared(real.errors, ours.errors)
    if real.errors != ours.errors:
        return "message", unshared(real.errors, ours.errors)
    if real.status != ours.status:
        return "status", f"Nomad {real.status}, ours {ours.status}"
    if real.warnings != ours.warnings:
        return "warning", unshared(real.warnings, ours.warnings)
    return None


def unshared(real: frozenset[str], ours: frozenset[str]) -> str:
    return "; ".join(f"only {side}: {joined(messages)}" for side, messages in (("Nomad", real - ours), ("ours", ours - real)) if messages)


def joined(messages: frozenset[str]) -> str:
    details = [message for message in messages if not HEADING.fullmatch(message)]
    return " | ".join(sorted(details or messages))[:LONGEST_TEXT].replace("\0", "\\0")
