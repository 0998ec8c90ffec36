"""Serves as much of Docker's API on a Unix socket as a real agent needs to detect the driver and to run tasks. Nothing runs."""

import http.server
import json
import pathlib
import re
import socketserver
import sys
import threading
import urllib.parse
import uuid
from dataclasses import dataclass, field
from typing import Any


@dataclass
class Container:
    name: str
    is_running: bool = False
    ended: threading.Event = field(default_factory=threading.Event)


class FakeDocker(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True

    def __init__(self, socket_file: pathlib.Path) -> None:
        super().__init__(str(socket_file), Handler)
        self.containers: dict[str, Container] = {}
        # The agent asks for the version to check the daemon's health. Containers keep running while that fails.
        self.is_healthy = False
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def lose_containers(self) -> None:
        """Acts like a machine that reboots."""
        lost, self.containers = self.containers, {}
        for container in lost.values():
            container.ended.set()

    def handle_error(self, request: Any, client_address: Any) -> None:
        """The agent closes a connection as soon as it has what it needs."""
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: FakeDocker

    def log_message(self, format: str, *args: object) -> None:
        """Keeps the requests out of the recorder's output."""

    def answer(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        url = urllib.parse.urlsplit(self.path)
        match re.sub(r"^/v[\d.]+", "", url.path).split("/")[1:]:
            case ["version"] if not self.server.is_healthy:
                self._send(500, {"message": "the daemon hangs"})
            case ["_ping" | "version"]:
                self._send(200, {"Version": "28.2.2", "ApiVersion": "1.44"})
            case ["info"]:
                self._send(200, {"OSType": "linux", "Runtimes": {"runc": {}}})
            case ["networks"]:
                self._send(200, [])
            case ["images", *_]:
                self._send(200, {"Id": "sha256:1", "Config": {}})
            case ["containers", "json"]:
                self._send(200, [{"Id": key, "Names": [f"/{one.name}"]} for key, one in self.server.containers.copy().items()])
            case ["containers", "create"]:
                key = uuid.uuid4().hex
                self.server.containers[key] = Container(urllib.parse.parse_qs(url.query)["name"][0])
                self._send(201, {"Id": key})
            case ["containers", key, *_] if key not in self.server.containers:
                self._send(404, {"message": f"No such container: {key}"})
            case ["containers", key, action]:
                self._act(key, action)
            case ["containers", key]:
                del self.server.containers[key]
                self._send(200, {})
            case _:
                self._send(404, {"message": "the fake lacks this call"})

    do_GET = do_HEAD = do_POST = do_DELETE = answer

    def _act(self, key: str, action: str) -> None:
        container = self.server.containers[key]
        if action == "start":
            container.is_running = True
            self._send(200, {})
        elif action in ("stop", "kill"):
            container.is_running = False
            container.ended.set()
            self._send(200, {})
        elif action == "json":
            self._send(200, {"Id": key, "State": {"Running": container.is_running}, "Config": {}, "HostConfig": {}, "NetworkSettings": {}})
        else:
            # The streams of a container (wait, logs and stats) stay open while it runs.
            self.send_response(200)
            self.send_header("Connection", "close")
            self.end_headers()
            container.ended.wait()
            self.wfile.write(b"{}")

    def _send(self, status: int, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Api-Version", "1.44")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)
