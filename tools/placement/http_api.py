"""Calls the API of a server over one connection, because a run makes too many requests to open one for each."""

import http.client
import json
import time
from collections.abc import Callable
from typing import Any

from chance import Json

TIMEOUT_SECONDS = 60
POLL_SECONDS = 0.02
# After this time without a change, an event has had its effect.
QUIET_SECONDS = 0.1


class ApiError(RuntimeError):
    pass


class Api:
    def __init__(self, port: int) -> None:
        self._connection = http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)

    def close(self) -> None:
        self._connection.close()

    def ask(self, method: str, path: str, body: Json | None = None) -> tuple[http.client.HTTPResponse, str]:
        """Accepts any status."""
        self._connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": "application/json"})
        response = self._connection.getresponse()
        return response, response.read().decode()

    def call(self, method: str, path: str, body: Json | None = None) -> Any:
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
