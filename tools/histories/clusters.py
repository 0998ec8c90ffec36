"""A server on which several threads play histories."""

import abc
import contextlib
import sys
import time
import uuid

from bodies import drain_body, job_body
from chance import Json
from client_reports import Report
from emulator import EmulatorAgents
from http_api import Api
from node_agents import NodeAgents
from node_traits import node_of

# A node of no history, with work that never ends.
BYSTANDER = str(uuid.UUID(int=9))
SETTLE_SECONDS = 30
POLL_SECONDS = 0.3


class Cluster(abc.ABC):
    def __init__(self, port: int, version: str) -> None:
        self.version = version
        # The nodes whose deadline has passed, and the reports that can complete a drain.
        self.forced_nodes: list[str] = []
        self.ends_in_drains: list[Report] = []
        self._connections = contextlib.ExitStack()
        self.api = self._connections.enter_context(contextlib.closing(Api(port)))

    def close(self) -> None:
        self._connections.close()

    def add_bystander(self) -> None:
        self.wake()
        self.report_status(BYSTANDER, "ready")
        self.api.call("PUT", "/v1/jobs", job_body("", "j9", {"type": "batch", "pool": "default"}))

    def wake(self) -> None:
        """Any node can wake any blocked evaluation. Waking all of them makes a history independent of the others."""
        self.register(node_of("n9", {}, BYSTANDER, self.version) | {"Status": "ready"})

    def take_missed_reports(self) -> list[Report]:
        """Returns the reports that the drainer can have missed because of another history."""
        return []

    @abc.abstractmethod
    def register(self, node: Json) -> None: ...

    @abc.abstractmethod
    def report_status(self, node_id: str, status: str) -> None: ...

    @abc.abstractmethod
    def report(self, report: Report) -> None: ...

    @abc.abstractmethod
    def settle(self, quiet_seconds: float) -> None:
        """Waits until the last steps have had their effect."""


class EmulatedCluster(Cluster):
    def register(self, node: Json) -> None:
        EmulatorAgents(self.api).register(node)

    def report_status(self, node_id: str, status: str) -> None:
        EmulatorAgents(self.api).report_status(node_id, status)

    def report(self, report: Report) -> None:
        for action in report.actions:
            EmulatorAgents(self.api).act(report.node_id, action)

    def settle(self, quiet_seconds: float) -> None:
        self.api.call("POST", "/_emulator/clock/advance", {"By": "10s"})


class RealCluster(Cluster):
    def __init__(self, port: int, rpc_port: int, version: str) -> None:
        super().__init__(port, version)
        self._agents = self._connections.enter_context(contextlib.closing(NodeAgents(rpc_port)))

    def register(self, node: Json) -> None:
        self._agents.register(node)

    def report_status(self, node_id: str, status: str) -> None:
        self._agents.report_status(node_id, status)

    def report(self, report: Report) -> None:
        is_running = report.status == "running"
        updates = [
            {
                "ID": alloc["ID"],
                "NodeID": report.node_id,
                "ClientStatus": report.status,
                "TaskStates": {"t": {"State": "running" if is_running else "dead", "Failed": report.status == "failed"}},
                "DeploymentStatus": {"Healthy": True} if is_running and "batch" not in alloc["JobType"] else None,
            }
            for alloc in report.allocs
        ]
        self._agents.report_allocations(report.node_id, updates)

    def take_missed_reports(self) -> list[Report]:
        reports, self.ends_in_drains = self.ends_in_drains, []
        return reports

    def settle(self, quiet_seconds: float) -> None:
        """Gives up after a while, which causes a difference that is not repeated."""
        last, since, end = None, 0.0, time.monotonic() + SETTLE_SECONDS
        while (now := time.monotonic()) < end:
            indexes = [self._index_of(table) for table in ("allocations", "evaluations", "nodes")]
            is_quiet = now > since + quiet_seconds
            if indexes != last or (is_quiet and self._is_busy()):
                last, since = indexes, time.monotonic()
            elif is_quiet:
                return
            time.sleep(POLL_SECONDS)
        print("The real server does not come to rest.", file=sys.stderr, flush=True)
        self.forced_nodes = []

    def _index_of(self, table: str) -> str | None:
        response, _ = self.api.ask("GET", f"/v1/{table}?per_page=1")
        return response.getheader("X-Nomad-Index")

    def _is_busy(self) -> bool:
        self.forced_nodes = [node for node in self.forced_nodes if self.api.call("GET", "/v1/node/" + node).get("DrainStrategy")]
        if self.forced_nodes:
            # Nomad: while another drain has a deadline, the server can overlook a forced one until the next deadline.
            self.api.ask("PUT", f"/v1/node/{BYSTANDER}/drain", drain_body({"deadline": "passed"}))
            return True
        soon = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(time.time() + 60))
        return any((pending.get("WaitUntil") or "") < soon for pending in self.api.call("GET", "/v1/evaluations?status=pending"))
