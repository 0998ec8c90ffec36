"""Calls the API of a server over one connection for each thread, because a run makes too many requests to open more."""

import http.client
import json
import threading
import time
from collections.abc import Callable
from typing import Any

TIMEOUT_SECONDS = 120
POLL_SECONDS = 0.02
# After this time without a change, an event has had its effect.
QUIET_SECONDS = 0.1
DROPPED = 0


class ApiError(RuntimeError):
    pass


class Api:
    def __init__(self, port: int, token: str = "") -> None:
        self._port = port
        self._token = token
        self._connections: dict[int, http.client.HTTPConnection] = {}

    @property
    def _connection(self) -> http.client.HTTPConnection:
        thread = threading.get_ident()
        if thread not in self._connections:
            self._connections[thread] = http.client.HTTPConnection("127.0.0.1", self._port, timeout=TIMEOUT_SECONDS)
        return self._connections[thread]

    def close(self) -> None:
        """A further request opens a new connection."""
        for connection in list(self._connections.values()):
            connection.close()

    def ask(self, method: str, path: str, body: Any = None, token: str | None = None) -> tuple[http.client.HTTPResponse, str]:
        """Accepts any status. The token replaces that of the constructor, and an empty one is not sent."""
        token = self._token if token is None else token
        headers = {"Content-Type": "application/json"} | ({"X-Nomad-Token": token} if token else {})
        self._connection.request(method, path, None if body is None else json.dumps(body).encode(), headers)
        response = self._connection.getresponse()
        return response, response.read().decode(errors="replace")

    def try_asking(self, method: str, path: str, body: Any = None, token: str | None = None) -> tuple[int, str]:
        """Returns the status and the body. The status is DROPPED if the server closes the connection, as Nomad does after a panic."""
        try:
            response, text = self.ask(method, path, body, token)
        except (OSError, http.client.HTTPException):
            self._connection.close()
            return DROPPED, ""
        return response.status, text

    def call(self, method: str, path: str, body: Any = None) -> Any:
        response, text = self.ask(method, path, body)
        if response.status >= 300:
            raise ApiError(f"{method} {path}: {response.status} {text}")
        return json.loads(text or "null")

    def read_when(self, path: str, is_done: Callable[[Any], bool], until_quiet: bool) -> Any:
        last = None
        end = time.monotonic() + TIMEOUT_SECONDS
        while time.monotonic() < end:
            time.sleep(QUIET_SECONDS if until_quiet else POLL_SECONDS)
            value = self.call("GET", path)
            if is_done(value) and (not until_quiet or value == last):
                return value
            last = value
        raise TimeoutError(f"{path} is still {last}")
