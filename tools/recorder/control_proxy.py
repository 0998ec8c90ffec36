"""Puts the control calls that the replay needs in front of a real server, so that the replay can run against it."""

import contextlib
import http.client
import json
import socket
import socketserver
import threading
import time
from collections.abc import Iterator
from typing import Any

from node_agents import NodeAgents


class ControlProxy(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, nomad_port: int, agents: NodeAgents) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.nomad_port = nomad_port
        self.agents = agents

    def control(self, path: str, body: Any) -> None:
        match path.split("/")[2:]:
            case ["reset"]:
                # Each replay has a new server.
                pass
            case ["nodes"]:
                self.agents.register(body)
            case ["node", node_id, "status"]:
                self.agents.report_status(node_id, body["Status"])
            case ["node", node_id, "events"]:
                self.agents.report_events(node_id, body)
            case ["node", node_id, "expire"]:
                self.agents.expire(node_id)
            case ["node", node_id, "client"]:
                self.agents.act(node_id, body)
            case ["clock", "advance"]:
                time.sleep(float(body["By"].removesuffix("ms")) / 1000)
            case _:
                raise ValueError(f"The recorder lacks {path}.")


class Handler(socketserver.StreamRequestHandler):
    """The replay sends one request on each connection. All but control calls reach Nomad byte for byte."""

    server: ControlProxy

    def handle(self) -> None:
        request_line = self.rfile.readline()
        path = request_line.decode("latin-1").partition(" ")[2].partition(" ")[0]
        if path.startswith("/_emulator/"):
            self._control(path)
        else:
            self._forward(request_line)

    def _control(self, path: str) -> None:
        headers = http.client.parse_headers(self.rfile)
        try:
            self.server.control(path, json.loads(self.rfile.read(int(headers["Content-Length"]))))
            self.wfile.write(b"HTTP/1.1 204 No Content\r\n\r\n")
        except (OSError, RuntimeError, ValueError) as error:
            self.wfile.write(f"HTTP/1.1 500 Internal Server Error\r\nConnection: close\r\n\r\n{error}".encode())

    def _forward(self, request_line: bytes) -> None:
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.server.nomad_port)) as nomad:
            nomad.sendall(request_line)
            threading.Thread(target=self._copy_responses, args=(nomad,), daemon=True).start()
            while data := self.rfile.read1():
                nomad.sendall(data)

    def _copy_responses(self, nomad: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := nomad.recv(65536):
                self.connection.sendall(data)
            self.connection.shutdown(socket.SHUT_WR)


@contextlib.contextmanager
def proxy_url(nomad_port: int, agents: NodeAgents) -> Iterator[str]:
    with ControlProxy(nomad_port, agents) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{proxy.server_address[1]}"
        finally:
            proxy.shutdown()
