"""Follows an event stream, and describes its events in a way that does not depend on the server."""

import contextlib
import http.client
import json
import queue
import re
import threading

from chance import Json
from raw_http import Request, open_response
from watched_cluster import WatchedCluster

UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
DESCRIBED_MEMBERS = {
    "Node": ["Name", "Status", "SchedulingEligibility", "Drain"],
    "Job": ["Version", "Status", "Stop", "Stable"],
    "Service": ["JobID", "ServiceName"],
    "Allocation": ["JobID", "DesiredStatus", "ClientStatus"],
    "Evaluation": ["JobID", "TriggeredBy", "Status"],
    "Deployment": ["JobID", "JobVersion", "Status"],
}


class Stream:
    """It ends with its server."""

    def __init__(self, cluster: WatchedCluster, query: str) -> None:
        self._lines: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        path = cluster.fill(f"/v1/event/stream?{query}&index={cluster.latest_index() + 1}")
        request = Request("GET", path, {"X-Nomad-Token": cluster.server.token})
        threading.Thread(target=self._listen, args=[cluster.server.port, request], daemon=True).start()

    def take(self, without_topic: str = "") -> list[Json]:
        """Returns the new lines that have events."""
        lines = [json.loads(self._lines.get()) for _ in range(self._lines.qsize())]
        for line in lines:
            line["Events"] = [event for event in line.get("Events") or [] if event["Topic"] != without_topic]
        return [line for line in lines if line["Events"]]

    def _listen(self, port: int, request: Request) -> None:
        with contextlib.suppress(OSError, http.client.HTTPException), open_response(port, request) as response:
            for line in response:
                self._lines.put(line)


def without_ids(text: str) -> str:
    return re.sub(r"(dispatch|periodic)-[\w-]+", r"\1", UUID.sub("ID", text))


def subject_of(event: Json) -> Json:
    return next((value for value in event["Payload"].values() if isinstance(value, dict)), {})


def description_of(event: Json) -> str:
    values = [(name, subject_of(event).get(name)) for name in DESCRIBED_MEMBERS.get(event["Topic"], ["Name"])]
    members = " ".join(name if value is True else str(value) for name, value in values if value is not None and value is not False)
    return without_ids(f"{event['Topic']} {event['Type']} {event['Namespace']}/{event['Key']} {event.get('FilterKeys') or []} ({members})")


def fields_of(line: Json, event: Json) -> set[str]:
    """The fields with a value, because the builds of Nomad differ in which empty ones they send, and the indexes that the line has set."""
    subject = subject_of(event)
    fields = {name for members in (event["Payload"], subject) for name, value in members.items() if value}
    # Nomad: the event of a policy has this field only if a read of the policy was faster.
    fields.discard("RulesJSON")
    members = subject | {"Index": event["Index"]}
    return fields | {f"{name} of the line" for name, value in members.items() if name.endswith("Index") and value == line["Index"]}
