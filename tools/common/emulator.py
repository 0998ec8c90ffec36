"""Runs NomadNodes, and plays the agents of its nodes as NodeAgents does for a real server."""

import contextlib
import os
import pathlib
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass

from chance import Json
from http_api import Api
from real_server import START_SECONDS

MANUAL_CLIENTS = {"Simulation:Mode": "manual"}
MANUAL_CLOCK = {"Clock:Mode": "manual"}
# Threads of .NET that spin between two requests would take the processors from the real servers.
NO_SPINNING = {"DOTNET_ThreadPool_UnfairSemaphoreSpinLimit": "0", "DOTNET_TieredPGO": "0"}


class StartError(RuntimeError):
    pass


@dataclass
class Emulator:
    port: int
    process_id: int


class EmulatorAgents:
    def __init__(self, api: Api) -> None:
        self._api = api

    def register(self, node: Json) -> None:
        self._api.call("PUT", "/_emulator/nodes", node)

    def report_status(self, node_id: str, status: str) -> None:
        self._api.call("PUT", f"/_emulator/node/{node_id}/status", {"Status": status})

    def report_events(self, node_id: str, events: list[Json]) -> None:
        self._api.call("PUT", f"/_emulator/node/{node_id}/events", events)

    def act(self, node_id: str, action: dict[str, str]) -> None:
        self._api.call("PUT", f"/_emulator/node/{node_id}/client", action)


def port_of(address: str) -> int:
    return int(address.strip().rstrip("/").rpartition(":")[2])


@contextlib.contextmanager
def new_emulator(program: str, version: str, settings: dict[str, str], port: int = 0, has_low_priority: bool = False) -> Iterator[Emulator]:
    """Runs an empty server that keeps its data in memory."""
    settings = {"Http:Port": str(port), "Seed": "empty", "Data:Directory": "", "Edition": "community", "NomadVersion": version} | settings
    with tempfile.TemporaryDirectory(prefix="nomad-emulated-") as folder, open(pathlib.Path(folder, "errors"), "w+b") as errors:
        ready = pathlib.Path(folder, "ready")
        command = [program, *(f"--{name}={value}" for name, value in settings.items()), "-ready-file", str(ready)]
        if has_low_priority:
            command.insert(0, "nice")
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=errors, env=os.environ | NO_SPINNING) as process:
            try:
                end = time.monotonic() + START_SECONDS
                while not (ready.exists() and (address := ready.read_text().strip())):
                    if process.poll() is not None or time.monotonic() > end:
                        errors.seek(0)
                        raise StartError(f"NomadNodes did not start as Nomad {version}.\n{errors.read().decode(errors='replace')}")
                    time.sleep(0.1)
                yield Emulator(port_of(address), process.pid)
            finally:
                process.terminate()
