"""Plays a timeline, as far as that is the same on both servers."""

import abc
import uuid

from chance import Json
from durations import DRAIN_DEADLINE, HOUR, NANOSECONDS
from http_api import Api
from node_traits import node_of
from timeline_jobs import DISK_MB, registration_of
from timeline_parts import Step, Timeline
from views import View, read_view


def id_of(node_name: str) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, node_name))


class TimelinePlayer(abc.ABC):
    def __init__(self, api: Api, version: str, slow: float) -> None:
        self.api = api
        self.slow = slow
        self._version = version
        # The seconds that work takes longer to become healthy or to finish.
        self._skew = 0.0

    def add_first_nodes(self, timeline: Timeline) -> None:
        for name in timeline.first_nodes:
            self.take(timeline, Step("add", node=name))

    def play(self, timeline: Timeline) -> list[View]:
        """Returns the view after each step."""
        views = []
        for step in timeline.steps:
            status = self.take(timeline, step)
            self.wait_until(step.until)
            views.append(self.view(timeline) | {"response": status})
        return views

    def view(self, timeline: Timeline) -> View:
        return read_view(self.api, timeline.jobs)

    def take(self, timeline: Timeline, step: Step) -> int:
        """Returns the status of the operator's request, or 200 if the step has none."""
        node_id = id_of(step.node)
        match step.action:
            case "run" | "update" | "crash":
                return self._write("jobs", registration_of(timeline.jobs[step.job], step, self.slow, self._skew))
            case "scale":
                return self._write(f"job/{step.job}/scale", {"Target": {"Group": "g"}, "Count": step.count})
            case "promote":
                deployment = (self.api.call("GET", f"/v1/job/{step.job}/deployment") or {}).get("ID")
                return self._write(f"deployment/promote/{deployment}", {"DeploymentID": deployment, "All": True})
            case "stop":
                return self._write(f"job/{step.job}", method="DELETE")
            case "purge":
                return self._write(f"job/{step.job}?purge=true", method="DELETE")
            case "drain" | "hurry" | "force":
                seconds = {"drain": HOUR * self.slow, "hurry": DRAIN_DEADLINE * self.slow, "force": -1}[step.action]
                return self._write(f"node/{node_id}/drain", {"DrainSpec": {"Deadline": round(seconds * NANOSECONDS)}})
            case "cancel":
                return self._write(f"node/{node_id}/drain", {"MarkEligible": True})
            case "open":
                return self._write(f"node/{node_id}/eligibility", {"Eligibility": "eligible"})
            case "add":
                self._add(node_of(step.node, {"disk": timeline.rooms[step.node] * DISK_MB + 10}, node_id, self._version))
            case "lose" | "return":
                self._set_silent(node_id, step.action == "lose")
            case "fail":
                self._fail(node_id, step.job)
        return 200

    def _write(self, path: str, body: Json | None = None, method: str = "PUT") -> int:
        response, _ = self.api.ask(method, "/v1/" + path, body)
        return response.status

    @abc.abstractmethod
    def wait_until(self, second: int) -> None: ...

    @abc.abstractmethod
    def _add(self, node: Json) -> None: ...

    @abc.abstractmethod
    def _set_silent(self, node_id: str, is_silent: bool) -> None: ...

    @abc.abstractmethod
    def _fail(self, node_id: str, job: str) -> None: ...
