"""Nomad's RPC protocol: after the byte 1, each call and each reply is a header and a body in MessagePack."""

import datetime
import socket
import struct
from typing import Any

SECONDS_FROM_YEAR_1_TO_1970 = 62135596800
TIME_MEMBERS = ("UpdateTime", "Timestamp")


class RpcError(RuntimeError):
    pass


class RpcConnection:
    def __init__(self, port: int) -> None:
        # Imported here, so that the tests of the tools run without the package.
        import msgpack  # type: ignore[import-not-found, import-untyped, unused-ignore]

        self._pack = msgpack.packb
        self._socket = socket.create_connection(("127.0.0.1", port), timeout=30)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket.sendall(b"\x01")
        self._replies = msgpack.Unpacker(raw=False, strict_map_key=False, unicode_errors="replace")
        self._sequence = 0

    def call(self, method: str, **body: Any) -> Any:
        self._sequence += 1
        header = {"ServiceMethod": method, "Seq": self._sequence}
        self._socket.sendall(self._pack(header) + self._pack(with_binary_times({"Region": "global", **body})))
        error = self._read().get("Error")
        reply = self._read()
        if error:
            raise RpcError(f"{method}: {error}")
        return reply

    def close(self) -> None:
        self._socket.close()

    def _read(self) -> Any:
        while True:
            for value in self._replies:
                return value
            if not (data := self._socket.recv(65536)):
                raise RpcError("Nomad closed the connection.")
            self._replies.feed(data)


def with_binary_times(value: Any, name: str = "") -> Any:
    """Returns a copy whose times have Go's binary form."""
    if isinstance(value, dict):
        return {key: with_binary_times(member, key) for key, member in value.items()}
    if isinstance(value, list):
        return [with_binary_times(item) for item in value]
    if name in TIME_MEMBERS and isinstance(value, str):
        return binary_time(datetime.datetime.fromisoformat(value.replace("Z", "+00:00")))
    return value


def binary_time(time: datetime.datetime | None) -> bytes:
    """Go's binary form: version, seconds, nanoseconds, and -1 for UTC. None is Go's zero time."""
    if time is None:
        return struct.pack(">Bqih", 1, 0, 0, -1)
    seconds = int(time.replace(microsecond=0).timestamp()) + SECONDS_FROM_YEAR_1_TO_1970
    return struct.pack(">Bqih", 1, seconds, time.microsecond * 1000, -1)
