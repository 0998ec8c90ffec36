"""Sends an operation with each token, and names the outcomes in a way that does not depend on the server."""

import contextlib
import http.client
import json
import re
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from guarded_cluster import GuardedCluster
from http_api import DROPPED
from operation import Operation

EVENTS = "event/stream"
THREADS = 8
# A server has accepted a stream that is silent for so long.
SILENT_SECONDS = 4
MOST_NAMES = 12


class Outcomes(NamedTuple):
    # The status that the management token gets, with the beginning of an error.
    usual: str
    by_token: dict[str, str]


def outcomes_of(cluster: GuardedCluster, operation: Operation) -> Outcomes:
    is_stream = operation.path.startswith((EVENTS, "agent/monitor"))

    def ask(secret: str) -> tuple[int, str]:
        if is_stream:
            return listen(cluster.server.port, operation.path, secret)
        status, text = cluster.send(operation.method, operation.path, operation.body, secret)
        if operation.restore and status != 403:
            operation.restore(cluster)
        return status, text

    # The server can have closed a connection while it was idle.
    cluster.server.api.close()
    if operation.restore:
        operation.restore(cluster)
    usual_status, usual_text = ask(cluster.server.token)
    with ThreadPoolExecutor(len(cluster.secrets) if is_stream else THREADS) as pool:
        # A restore stays in this thread. Another one would open a connection for the node, and Nomad would drop the node's requests.
        others = map(ask, cluster.secrets.values()) if operation.restore else pool.map(ask, cluster.secrets.values())
        responses = {"management": (usual_status, usual_text)} | dict(zip(cluster.secrets, others, strict=True))
    usual = "200" if usual_status == 200 else f"{usual_status} {usual_text[:80].strip()}"
    return Outcomes(usual, {name: outcome_of(operation, status, text, usual_status) for name, (status, text) in responses.items()})


def listen(port: int, path: str, secret: str) -> tuple[int, str]:
    """Returns the status of a stream, and the first line of an event stream that is not empty."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=SILENT_SECONDS)) as connection:
        try:
            connection.request("GET", "/v1/" + path, None, {"X-Nomad-Token": secret} if secret else {})
            response = connection.getresponse()
            line = next((line for line in response if line.strip() != b"{}"), b"") if path.startswith(EVENTS) else b""
        except TimeoutError:
            return 200, ""
        return response.status, line.decode(errors="replace")


def outcome_of(operation: Operation, status: int, text: str, usual_status: int) -> str:
    if status == DROPPED:
        return "dropped"
    if status == 403:
        return "denied"
    if "Permission denied" in text:
        return f"denied with {status}"
    if status != usual_status:
        return f"status {status}"
    if operation.path.startswith(EVENTS):
        return "allowed [events]" if '"Events"' in text else f"allowed [{text.strip()[:80]}]"
    if operation.is_list and status == 200:
        return f"allowed [{visible(json.loads(text))}]"
    if operation.path.startswith("var/") and '"Items":{"a"' in text:
        return "allowed [items]"
    return "allowed"


def visible(value: Any) -> str:
    """Names what a list, a count or a search shows, without the IDs and the numbers of objects."""
    if isinstance(value, dict) and "Matches" in value:
        return " ".join(sorted(context for context, found in (value["Matches"] or {}).items() if found))
    if isinstance(value, dict):
        return "some" if value.get("Count") else ""
    names = set()
    for row in value or []:
        parts = [row.get("Namespace"), row.get("Path") or row.get("JobID") or row.get("Name")]
        names.add(re.sub(r"\d+", "", "/".join(filter(None, parts)) or "some"))
    return " ".join(sorted(names)) if len(names) <= MOST_NAMES else "many"
