"""A side of the comparison is a server and its nodes."""

import contextlib
import uuid
from collections.abc import Iterator

from chance import Json
from emulator import MANUAL_CLIENTS, EmulatorAgents, new_emulator
from http_api import Api, ApiError
from node_agents import NodeAgents
from node_traits import node_of
from real_server import new_server


class Side:
    """A node stays for the next trial, unless it has had an allocation or an event."""

    def __init__(self, api: Api, agents: NodeAgents | EmulatorAgents, version: str) -> None:
        self.api = api
        self._agents = agents
        self._version = version
        self._node_ids: dict[str, str] = {}
        self._unused_nodes: dict[str, Json] = {}
        self._job_ids: set[str] = set()
        api.call("PUT", "/v1/node/pools", {"Name": "gpu"})

    def arrange(self, nodes: dict[str, Json]) -> None:
        for name in list(self._node_ids):
            if name not in nodes or self._unused_nodes.get(name) != nodes[name]:
                self._purge(name)
        for name in nodes.keys() - self._node_ids.keys():
            self._join(name, nodes[name])
        self._unused_nodes = dict(nodes)

    def mark_used(self, name: str) -> None:
        self._unused_nodes.pop(name, None)

    def register(self, job: Json) -> bool:
        """Returns whether the server accepts the job."""
        try:
            self.api.call("PUT", "/v1/jobs", {"Job": job})
        except ApiError:
            return False
        self._job_ids.add(job["ID"])
        return True

    def purge_jobs(self) -> None:
        if len(self._job_ids) > 1:
            # The replacements of evicted allocations can be on any node.
            self._unused_nodes.clear()
        while self._job_ids:
            self.api.call("DELETE", f"/v1/job/{self._job_ids.pop()}?purge=true")

    def start_allocations(self) -> None:
        for name in self._node_ids.keys() - self._unused_nodes.keys():
            self._agents.act(self._node_ids[name], {"Step": "run"})

    def cause(self, event: str, name: str, traits: Json) -> None:
        self.mark_used(name)
        if event == "join":
            self._join(name, traits)
            return
        node_id = self._node_ids[name]
        self._agents.act(node_id, {"Step": "run"})
        match event:
            case "eligible":
                self.api.call("PUT", f"/v1/node/{node_id}/eligibility", {"Eligibility": "eligible"})
            case "meta":
                self._agents.register(node_of(name, traits, node_id, self._version) | {"Status": "ready"})
            case "purge":
                self._purge(name)
            case "drain":
                self.api.call("PUT", f"/v1/node/{node_id}/drain", {"DrainSpec": {"Deadline": -1}})
                self.api.read_when(f"/v1/node/{node_id}", lambda node: not node.get("DrainStrategy"), until_quiet=True)

    def _join(self, name: str, traits: Json) -> None:
        node_id = self._node_ids[name] = str(uuid.uuid4())
        self._agents.register(node_of(name, traits, node_id, self._version))
        if traits.get("ineligible"):
            self.api.call("PUT", f"/v1/node/{node_id}/eligibility", {"Eligibility": "ineligible"})
        self._agents.report_status(node_id, "ready")

    def _purge(self, name: str) -> None:
        self.api.call("PUT", f"/v1/node/{self._node_ids.pop(name)}/purge")


@contextlib.contextmanager
def real_side(version: str) -> Iterator[Side]:
    with (
        new_server({}) as server,
        contextlib.closing(NodeAgents(server.rpc_port)) as agents,
        contextlib.closing(Api(server.port)) as api,
    ):
        yield Side(api, agents, version)


@contextlib.contextmanager
def emulated_side(program: str, port: int, version: str) -> Iterator[Side]:
    with new_emulator(program, version, MANUAL_CLIENTS, port) as emulator, contextlib.closing(Api(emulator.port)) as api:
        yield Side(api, EmulatorAgents(api), version)
