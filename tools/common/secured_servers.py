"""Runs a real server or NomadNodes with ACLs, for the comparisons that send the same requests to both."""

import contextlib
from collections.abc import Iterator
from dataclasses import dataclass

from chance import Json
from emulator import MANUAL_CLIENTS, EmulatorAgents, new_emulator
from http_api import Api
from node_agents import NodeAgents
from real_server import new_server


@dataclass
class SecuredServer:
    """Its api sends the management token. It has no local client."""

    version: str
    port: int
    serf_port: int
    process_id: int
    token: str
    api: Api
    agents: NodeAgents | EmulatorAgents

    @property
    def is_real(self) -> bool:
        return isinstance(self.agents, NodeAgents)


def bootstrap(port: int) -> str:
    with contextlib.closing(Api(port)) as api:
        return str(api.call("PUT", "/v1/acl/bootstrap")["SecretID"])


@contextlib.contextmanager
def new_secured_server(
    program: str, version: str, real_settings: Json | None = None, our_settings: dict[str, str] | None = None, has_one_thread: bool = False
) -> Iterator[SecuredServer]:
    """The program is nomadnodes or 'real'. real_settings are for Nomad's block "server"."""
    if program == "real":
        with new_server({"acl": {"enabled": True}, "log_level": "error", "server": real_settings or {}}, has_one_thread) as real:
            token = bootstrap(real.port)
            with contextlib.closing(Api(real.port, token)) as api, contextlib.closing(NodeAgents(real.rpc_port)) as agents:
                yield SecuredServer(version, real.port, real.serf_port, real.process_id, token, api, agents)
        return
    with new_emulator(program, version, MANUAL_CLIENTS | {"Acl:Enabled": "true"} | (our_settings or {})) as ours:
        token = bootstrap(ours.port)
        with contextlib.closing(Api(ours.port, token)) as api:
            # NomadNodes has no port for Serf.
            yield SecuredServer(version, ours.port, ours.port, ours.process_id, token, api, EmulatorAgents(api))
