"""Runs a real Nomad server that listens on loopback and contacts nothing else."""

import contextlib
import http.client
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any, NoReturn

from raw_http import Request, send

START_SECONDS = 60
START_ATTEMPTS = 3
# Also the exit code of a wrong option. 1 means that there is a difference.
CANNOT_COMPARE = 2


def refuse(reason: str) -> NoReturn:
    print(reason.strip(), file=sys.stderr)
    sys.exit(CANNOT_COMPARE)


def find_program() -> str:
    program = os.environ.get("NOMAD_BIN") or "nomad"
    return shutil.which(program) or refuse(f"There is no program '{program}'. Put Nomad on the PATH, or set NOMAD_BIN.")


def require_real_nomad() -> str:
    """Returns its version. Ends the tool if there is none, because NomadNodes would always agree with itself."""
    program = find_program()
    try:
        # NomadNodes names itself with this flag, but not with the command "version".
        result = subprocess.run([program, "--version"], capture_output=True, text=True, check=False)
        if "NomadNodes" in result.stdout or not (match := re.match(r"Nomad v(\d+\.\d+\.\d+)", result.stdout)):
            refuse(f"{program} is not a real Nomad. Its --version prints:\n{result.stdout}{result.stderr}")
        # A wrapper can pass --version to Nomad, and "agent" to NomadNodes.
        with new_server({}) as server:
            if send(server.port, Request("GET", "/_emulator/health")).status != 404:
                refuse(f"{program} is not a real Nomad. Its agent serves /_emulator/health, as NomadNodes does.")
    except (OSError, RuntimeError) as error:
        refuse(f"{program} does not work. {error}")
    return match[1]


def is_at_least(version: str, oldest: str) -> bool:
    return [int(number) for number in version.split(".")] >= [int(number) for number in oldest.split(".")]


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def merge(base: dict[str, Any], changes: dict[str, Any]) -> dict[str, Any]:
    merged = dict(base)
    for name, value in changes.items():
        merged[name] = merge(base.get(name, {}), value) if isinstance(value, dict) else value
    return merged


class RealServer:
    """The configuration and the data of a single server, in a folder."""

    def __init__(self, folder: pathlib.Path, changes: dict[str, Any], has_one_thread: bool = False) -> None:
        self.folder = folder
        self.process_id = 0
        self.port, self.rpc_port, self.serf_port = free_ports(3)
        self._variables = {"GOMAXPROCS": "1"} if has_one_thread else {}
        ports = {"http": self.port, "rpc": self.rpc_port, "serf": self.serf_port}
        configuration = {
            "name": "server-1",
            "data_dir": str(folder / "data"),
            "bind_addr": "127.0.0.1",
            "ports": ports,
            "advertise": {name: f"127.0.0.1:{port}" for name, port in ports.items()},
            "limits": {"http_max_conns_per_client": 0, "rpc_max_conns_per_client": 0},
            "server": {"enabled": True, "bootstrap_expect": 1, "raft_multiplier": 1, "heartbeat_grace": "1h"},
            # By default, an agent looks for updates and Consul. With a client, it also looks for Docker and a cloud's metadata.
            "disable_update_check": True,
            "consul": {"auto_advertise": False, "server_auto_join": False, "client_auto_join": False},
            "client": {
                "network_interface": "lo0" if sys.platform == "darwin" else "lo",
                "cpu_total_compute": 4000,
                "options": {
                    "fingerprint.denylist": "env_aws,env_gce,env_azure,env_digitalocean,consul,vault",
                    "driver.allowlist": "raw_exec",
                },
            },
        }
        (folder / "config.json").write_text(json.dumps(merge(configuration, changes)))

    def start(self) -> "subprocess.Popen[bytes]":
        # The user's variables, such as those of Consul or a cloud, must not change the responses.
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), **self._variables}
        with open(self.folder / "log", "wb") as log:
            command = [find_program(), "agent", "-config", str(self.folder / "config.json")]
            process = subprocess.Popen(command, stdout=log, stderr=log, env=environment)
        self.process_id = process.pid
        return process

    def wait_until_ready(self, process: "subprocess.Popen[bytes]") -> None:
        """A server rejects nodes until it is the leader and has a signing key."""
        end = time.monotonic() + START_SECONDS
        while not self._is_ready():
            if process.poll() is not None or time.monotonic() > end:
                raise RuntimeError(f"Nomad did not start:\n{self._log()[-2000:]}")
            time.sleep(0.1)

    def _is_ready(self) -> bool:
        try:
            # Another new server can have taken the port.
            if f':{self.rpc_port}"' not in send(self.port, Request("GET", "/v1/status/leader")).body:
                return False
            keys = send(self.port, Request("GET", "/.well-known/jwks.json"))
        except (OSError, http.client.HTTPException):
            return False
        # Nomad 1.6 lacks this path.
        return "initialized keyring" in self._log() if keys.status == 404 else '"kid"' in keys.body

    def _log(self) -> str:
        return (self.folder / "log").read_text(errors="replace")


@contextlib.contextmanager
def new_server(changes: dict[str, Any], has_one_thread: bool = False) -> Iterator[RealServer]:
    """Runs an empty server with these changes of the configuration, and removes it afterwards. One thread suits a busy machine."""
    for attempt in range(1, START_ATTEMPTS + 1):
        with tempfile.TemporaryDirectory(prefix="nomad-real-") as folder:
            server = RealServer(pathlib.Path(folder), changes, has_one_thread)
            with server.start() as process, contextlib.ExitStack() as stack:
                stack.callback(process.kill)
                try:
                    server.wait_until_ready(process)
                except RuntimeError:
                    # A free port can be taken before the server has it. On a busy machine, Nomad sometimes creates no signing key.
                    if attempt == START_ATTEMPTS:
                        raise
                else:
                    yield server
                    return
