"""Keeps a blocking query waiting, and notes what a write does to it."""

import re
import select
import socket
import time
from collections import Counter
from dataclasses import dataclass

from pipelining import Reply
from sample_objects import with_query
from watched_cluster import WatchedCluster
from watched_reads import Read

# A query is sent again after this time, so that its own timeout never ends it.
RENEWAL_SECONDS = 60


@dataclass(frozen=True)
class Wake:
    """What a write does to a read. A part that is None is not compared, and neither are the members."""

    status: int
    index: str
    body: str | None = None
    query: str | None = None
    changed_members: frozenset[str] = frozenset()

    def parts(self) -> dict[str, object]:
        parts = {"status": self.status, "body": self.body, "index": self.index, "query": self.query}
        return {name: value for name, value in parts.items() if value is not None}


class Watcher:
    """Its query waits with the index of the last response."""

    def __init__(self, cluster: WatchedCluster, read: Read, compares_body: bool = True) -> None:
        self.read = read
        self.last = Reply()
        self._cluster = cluster
        self._compares_body = compares_body
        self._path = ""
        self._socket: socket.socket | None = None
        self._since = 0.0

    def follow_ids(self) -> bool:
        """Returns whether its path has changed, because a word has another ID."""
        path = self._cluster.fill(self.read.path)
        if path == self._path:
            return False
        self._path = path
        self.close()
        return True

    def request(self, query: str = "") -> bytes:
        return self._cluster.encode(f"{self.read.method} {with_query(self._path, query)}", self.read.body, self.read.caller)

    def begin(self) -> None:
        if self._socket is None or time.monotonic() > self._since + RENEWAL_SECONDS:
            self.close()
            self._socket, self._since = socket.create_connection(("127.0.0.1", self._cluster.server.port)), time.monotonic()
            self._socket.sendall(self.request(f"index={self.last.index or 1}&wait=5m"))

    def is_waiting(self) -> bool:
        if self._socket is None:
            return False
        poll = select.poll()
        poll.register(self._socket, select.POLLIN)
        return not poll.poll(0)

    def close(self) -> None:
        if self._socket:
            self._socket.close()
        self._socket = None

    def wake_of(self, has_waited: bool, now: Reply) -> Wake:
        before, self.last, is_waiting = self.last, now, self.is_waiting()
        if not is_waiting or now.index != before.index:
            self.close()
        members = changed_members(before, now)
        if "/count" in self._path:
            # A count repeats its header.
            members -= {"Index"}
        query: str | None = "waits" if is_waiting else "returns"
        if not has_waited:
            query = "never waits"
        elif not members and self._can_wake_by_chance(before, now):
            query = None
        body = "changes" if members else "stays"
        return Wake(now.status, index_change(before, now), body if self._compares_body else None, query, members)

    def _can_wake_by_chance(self, before: Reply, now: Reply) -> bool:
        """Nomad: the changes of similar IDs can wake a query, above all one that finds nothing."""
        has_random_id = bool(re.search(r"\{(?!n\d)", self.read.path)) and not self._path.startswith("node")
        finds_nothing = before.status == 404 or before.text in ("[]", "null")
        has_prefix = "prefix=" in self._path or "/services" in self._path
        return has_random_id and (finds_nothing or has_prefix or index_change(before, now) == "rises")


def index_change(before: Reply, now: Reply) -> str:
    if now.index is None:
        return "missing"
    if now.index == 0:
        return "is 0"
    if now.index == before.index:
        return "stays"
    return "rises" if now.index > (before.index or 0) else "falls"


def changed_members(before: Reply, now: Reply) -> frozenset[str]:
    """Nomad sends the members of maps, and the names of services, in a random order. So the order does not count."""
    names = {"next token"} if before.next_token != now.next_token else set()
    if before.text != now.text:
        old, new = (Counter(re.findall(r"[^][{},]+", reply.text) or [reply.text]) for reply in (before, now))
        names |= {piece.partition(":")[0].strip('"') for piece in (old - new) + (new - old)}
    return frozenset(names)
