"""Runs NomadNodes, and plays the agents of its nodes as the recorder does for a real server."""

import contextlib
import subprocess
import time
from collections.abc import Iterator

from chance import Json
from http_api import Api
from raw_http import Request, send
from real_server import START_SECONDS


class EmulatorAgents:
    def __init__(self, api: Api) -> None:
        self._api = api

    def register(self, node: Json) -> None:
        self._api.call("PUT", "/_emulator/nodes", node)

    def report_status(self, node_id: str, status: str) -> None:
        self._api.call("PUT", f"/_emulator/node/{node_id}/status", {"Status": status})

    def act(self, node_id: str, action: dict[str, str]) -> None:
        self._api.call("PUT", f"/_emulator/node/{node_id}/client", action)


def responds(port: int) -> bool:
    try:
        return send(port, Request("GET", "/v1/nodes")).status == 200
    except OSError:
        return False


@contextlib.contextmanager
def new_emulator(program: str, port: int, version: str, *settings: str) -> Iterator[None]:
    if responds(port):
        raise RuntimeError(f"Another server has the port {port}. Leave out --port.")
    command = [
        program, f"--Http:Port={port}", "--Seed=empty", "--Data:Directory=", "--Edition=community", f"--NomadVersion={version}",
        "--Simulation:Mode=manual", *settings,
    ]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            end = time.monotonic() + START_SECONDS
            while not responds(port):
                if process.poll() is not None or time.monotonic() > end:
                    raise RuntimeError(f"NomadNodes did not start. To see why, run: {' '.join(command)}")
                time.sleep(0.1)
            yield
        finally:
            process.terminate()
