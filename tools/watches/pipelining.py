"""Sends many requests before it reads their responses, which is much faster on a busy machine, and which http.client cannot do."""

import json
import socket
from dataclasses import dataclass
from typing import Any

from http_api import DROPPED

REQUESTS_AT_ONCE = 100
TIMEOUT_SECONDS = 300


@dataclass(frozen=True)
class Reply:
    status: int = DROPPED
    index: int | None = None
    next_token: str = ""
    text: str = ""

    def json(self) -> Any:
        return json.loads(self.text or "null")


def encoded(method: str, path: str, text: str, secret: str) -> bytes:
    body = text.encode()
    return f"{method} {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(body)}\r\nX-Nomad-Token: {secret}\r\n\r\n".encode() + body


class Pipeline:
    def __init__(self, port: int) -> None:
        self._port = port
        self._connect()

    def close(self) -> None:
        self._responses.close()
        self._socket.close()

    def send(self, requests: list[bytes]) -> list[Reply]:
        replies: list[Reply] = []
        while batch := requests[len(replies) : len(replies) + REQUESTS_AT_ONCE]:
            try:
                self._socket.sendall(b"".join(batch))
                for _ in batch:
                    replies.append(self._receive())
            except ConnectionError:
                replies.append(Reply())
                self.close()
                self._connect()
        return replies

    def _connect(self) -> None:
        self._socket = socket.create_connection(("127.0.0.1", self._port), timeout=TIMEOUT_SECONDS)
        self._responses = self._socket.makefile("rb")

    def _receive(self) -> Reply:
        if not (status_line := self._responses.readline()):
            raise ConnectionError("The server closed the connection.")
        headers = {}
        while line := self._responses.readline().decode().strip():
            name, _, value = line.partition(":")
            headers[name.lower()] = value.strip()
        body = self._read_chunks() if "transfer-encoding" in headers else self._responses.read(int(headers.get("content-length", 0)))
        index = int(headers["x-nomad-index"]) if "x-nomad-index" in headers else None
        return Reply(int(status_line.split()[1]), index, headers.get("x-nomad-nexttoken", ""), body.decode(errors="replace"))

    def _read_chunks(self) -> bytes:
        chunks = []
        while chunk := self._responses.read(int(self._responses.readline(), 16) + 2).removesuffix(b"\r\n"):
            chunks.append(chunk)
        return b"".join(chunks)
