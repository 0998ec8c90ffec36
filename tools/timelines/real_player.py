"""Plays a timeline on a real server, in real time."""

import contextlib
import json
import os
import tempfile
import time
from concurrent.futures import Executor, ThreadPoolExecutor
from typing import NamedTuple

from chance import Json
from durations import HEARTBEAT_GRACE, HEARTBEAT_TTL, shared_settings
from http_api import Api, ApiError
from node_agents import NodeAgents
from played_work import End, Moment, Work
from real_server import new_server
from timeline_parts import Timeline
from timeline_player import TimelinePlayer
from views import ALLOCATIONS, View

# Nomad: a blocking query lasts up to a sixteenth longer than it should.
SHARE_OF_WAIT = 0.93
SHORTEST_QUERY_SECONDS = 0.15
MEMORY_FOLDER = "/dev/shm"


class Play(NamedTuple):
    """The view after each step, and the longest time by which the player was late."""

    views: list[View]
    lateness: float = 0.0


class RealPlayer(TimelinePlayer):
    """While it waits, its clients send heartbeats, and report on their allocations."""

    def __init__(self, api: Api, agents: NodeAgents, senders: Executor, version: str, slow: float) -> None:
        super().__init__(api, version, slow)
        self.lateness = 0.0
        self._agents = agents
        self._senders = senders
        self._origin = self._next_heartbeat = time.time()
        self._node_ids: set[str] = set()
        self._silent_ids: set[str] = set()
        self._work: dict[str, Work] = {}

    def wait_until(self, second: int) -> None:
        end, index, due = self._origin + second * self.slow, "0", time.time()
        while True:
            rows, index = self._read_allocations(index, due)
            began = time.time()
            self.lateness = max(self.lateness, began - due)
            if began >= end:
                return
            self._send_heartbeats()
            next_event = self._report(rows)
            self.lateness = max(self.lateness, time.time() - began)
            due = min(end, next_event, self._next_heartbeat)
            if 0 < (rest := due - time.time()) < SHORTEST_QUERY_SECONDS:
                time.sleep(rest)

    def _add(self, node: Json) -> None:
        self._node_ids.add(node["ID"])
        self._agents.register(node)
        self._agents.report_status(node["ID"], "ready")

    def _set_silent(self, node_id: str, is_silent: bool) -> None:
        """The grace time counts from this heartbeat. A node that returns is ready with the heartbeat after its report."""
        self._agents.report_status(node_id, "ready")
        if is_silent:
            self._silent_ids.add(node_id)
            return
        self._silent_ids.discard(node_id)
        for row in self.api.call("GET", ALLOCATIONS):
            if row["NodeID"] == node_id and row["ClientStatus"] == "unknown" and row["ID"] in self._work:
                self._work[row["ID"]].reconnected_at = time.time()
        self._next_heartbeat = time.time() + HEARTBEAT_TTL

    def _fail(self, node_id: str, job: str) -> None:
        for work in self._work.values():
            if (work.node_id, work.job) == (node_id, job) and work.end is None:
                work.end = End("failed", time.time())

    def _read_allocations(self, index: str, due: float) -> tuple[dict[str, Json], str]:
        """Waits for a change after the index, at most until due. Returns the allocations by their IDs, and the new index."""
        milliseconds = max(1, int((due - time.time()) * SHARE_OF_WAIT * 1000))
        response, text = self.api.ask("GET", f"{ALLOCATIONS}&index={index}&wait={milliseconds}ms")
        if response.status != 200:
            raise ApiError(f"GET {ALLOCATIONS}: {response.status} {text}")
        return {row["ID"]: row for row in json.loads(text)}, response.getheader("X-Nomad-Index", "0")

    def _send_heartbeats(self) -> None:
        if time.time() >= self._next_heartbeat:
            self._next_heartbeat = time.time() + HEARTBEAT_GRACE * self.slow / 3
            for node_id in self._node_ids - self._silent_ids:
                self._agents.report_status(node_id, "ready")

    def _report(self, rows: dict[str, Json]) -> float:
        """Returns the time at which a client next has something to do."""
        moment = Moment(time.time())
        for row in rows.values():
            if row["NodeID"] not in self._silent_ids and row["ClientStatus"] not in ("complete", "failed", "lost"):
                self._learn(row, moment.now)
        updates: dict[str, list[Json]] = {}
        for work in self._work.values():
            if work.has_reported_end or work.node_id in self._silent_ids or not work.advance(rows, moment):
                continue
            if (update := work.update()) != work.reported:
                work.reported = update
                updates.setdefault(work.node_id, []).append(update)
        # Nomad: the server holds each report for 50 ms, and writes those of several nodes together.
        list(self._senders.map(self._agents.report_allocations, updates, updates.values()))
        return moment.next_event

    def _learn(self, row: Json, now: float) -> None:
        work = self._work.setdefault(row["ID"], Work(row["ID"], row["NodeID"], row["JobID"]))
        if work.version != row["JobVersion"]:
            work.learn(row["JobVersion"], self.api.call("GET", "/v1/allocation/" + row["ID"]), now)


def play_on_new_server(timeline: Timeline, version: str, slow: float) -> Play:
    if os.path.isdir(MEMORY_FOLDER):
        # A busy disk would delay each write.
        tempfile.tempdir = MEMORY_FOLDER
    settings = {name: value for name, _, value in shared_settings(slow)}
    configuration = {"log_level": "error", "telemetry": {"collection_interval": "10s"}, "server": {"num_schedulers": 1, **settings}}
    with (
        new_server(configuration, has_one_thread=True) as server,
        contextlib.closing(Api(server.port)) as api,
        contextlib.closing(NodeAgents(server.rpc_port)) as agents,
        ThreadPoolExecutor(len(timeline.rooms)) as senders,
    ):
        player = RealPlayer(api, agents, senders, version, slow)
        player.add_first_nodes(timeline)
        return Play(player.play(timeline), player.lateness)
