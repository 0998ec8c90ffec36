"""A server, its nodes and its tokens."""

import contextlib
import json
import time
from collections.abc import Iterator
from typing import Any

from chance import Json
from emulator import MANUAL_CLOCK
from http_api import ApiError
from node_agents import NodeAgents
from node_traits import node_of
from pipelining import Pipeline, Reply, encoded
from sample_objects import NODE_IDS, SUBMISSION, UNKNOWN_ID, WITH_SERVICE_DISCOVERY, with_words
from secured_servers import SecuredServer, new_secured_server
from sleeping import wait_until_asleep

# The seconds without a write after which a write has had its effect. Deployments and drains batch changes for a second.
AT_ONCE = 0.0
SCHEDULED = 1.3
DRAINED = 1.7
POLL_SECONDS = 0.1
# Nomad: an ended deployment of 1.11.3 has the ModifyTime 0. Unless the threshold reaches before 1970, it goes within five minutes.
REAL_SETTINGS = {"num_schedulers": 1, "deployment_gc_threshold": "1000000h"}


class SpoiledChapter(Exception):
    """Chance or a busy machine has made the results of a chapter useless. A new server can give better ones."""


class WatchedCluster:
    """A request is a method and a path, which is below /v1 unless it begins with a slash. A {word} in it or its body is a key of ids."""

    def __init__(self, server: SecuredServer, pipeline: Pipeline) -> None:
        self.server = server
        self.ids = NODE_IDS | {"n9": "10000000-9999-4aaa-8bbb-000000000009", "unknown": UNKNOWN_ID}
        self._pipeline = pipeline
        self._secrets = {"": server.token}

    def fill(self, text: str) -> str:
        return with_words(text, lambda word: self.ids[word])

    def encode(self, request: str, body: Any = None, caller: str = "") -> bytes:
        """The caller is the name of a token. Without one, the request has the management token."""
        method, path = self.fill(request).split()
        text = "" if body is None else self.fill(json.dumps(body))
        return encoded(method, path if path.startswith("/") else "/v1/" + path, text, self._secrets[caller])

    def send_all(self, requests: list[bytes]) -> list[Reply]:
        return self._pipeline.send(requests)

    def send(self, request: str, body: Any = None) -> Reply:
        return self.send_all([self.encode(request, body)])[0]

    def call(self, request: str, body: Any = None) -> Any:
        reply = self.send(request, body)
        if reply.status not in (200, 204):
            raise ApiError(f"{request}: {reply.status} {reply.text}")
        return reply.json()

    def latest_index(self) -> int:
        # Nomad: the scaling status of a missing job has the latest index of all tables.
        return self.send("GET job/-/scale").index or 0

    def rest(self) -> None:
        wait_until_asleep(self.server.process_id)

    def wait_for_new_connections(self) -> None:
        """On a busy machine, a server can seem asleep before it has read them. It accepts them in order, so a later one shows that."""
        with contextlib.closing(Pipeline(self.server.port)) as last:
            last.send([self.encode("GET status/leader")])
        self.rest()

    def settle(self, quiet_seconds: float) -> None:
        if not self.server.is_real:
            self.server.api.call("POST", "/_emulator/clock/advance", {"By": f"{1 + int(2 * quiet_seconds)}s"})
        elif quiet_seconds:
            self._wait_until_quiet(quiet_seconds)
        self.rest()

    def join(self, name: str, traits: Json | None = None, status: str = "ready") -> None:
        node = node_of(name, WITH_SERVICE_DISCOVERY | (traits or {}), self.ids[name], self.server.version)
        self.server.agents.register(node | {"Status": status})

    def register(self, job: Json) -> Reply:
        return self.send("PUT jobs?namespace=" + job.get("Namespace", "default"), {"Job": job, "Submission": SUBMISSION})

    def place(self, *jobs: Json) -> None:
        """Registers jobs in a fixed order of all their writes."""
        for job in jobs:
            reply = self.register(job)
            if reply.status != 200:
                raise ApiError(f"{job['ID']}: {reply.status} {reply.text}")
            evaluation = {"ID": reply.json()["EvalID"], "Status": "pending", "ModifyIndex": 0}
            while evaluation["ID"] and evaluation["Status"] == "pending":
                evaluation = self.call(f"GET evaluation/{evaluation['ID']}?index={evaluation['ModifyIndex']}")

    def act(self, node: str, step: str) -> None:
        """The step is run or stop."""
        self.server.agents.act(self.ids[node], {"Step": step})

    def end_work(self, node: str, job_id: str, status: str) -> None:
        node_id, agents = self.ids[node], self.server.agents
        if not isinstance(agents, NodeAgents):
            agents.act(node_id, {"Step": "set", "Job": job_id, "ClientStatus": status})
            return
        # A report on an allocation that has ended would be a further write.
        allocs = [alloc for alloc in self.call(f"GET node/{node_id}/allocations") if alloc["ClientStatus"] not in ("complete", "failed")]
        update = {"NodeID": node_id, "ClientStatus": status, "TaskStates": {"t": {"State": "dead", "Failed": status == "failed"}}}
        agents.report_allocations(node_id, [{"ID": alloc["ID"], **update} for alloc in allocs if alloc["JobID"] == job_id])

    def note(self, word: str, path: str, position: int = -1, **members: Any) -> None:
        """Gives a word the ID of an element of a list, by default of the newest. If there is none, the word keeps its ID."""
        rows = [row for row in self.call("GET " + path) if members.items() <= row.items()]
        rows.sort(key=lambda row: (row["CreateIndex"], row.get("Status", ""), row["ID"]))
        self.ids[word] = rows[position]["ID"] if rows else self.ids.get(word, UNKNOWN_ID)

    def add_token(self, name: str, **members: Any) -> None:
        token = self.call("PUT acl/token", {"Name": name, "Type": "client", "Policies": [name], **members})
        self.ids[name], self._secrets[name] = token["AccessorID"], token["SecretID"]

    def _wait_until_quiet(self, seconds: float) -> None:
        last, end = None, 0.0
        while True:
            if is_over := time.monotonic() > end:
                self.rest()
            if (index := self.latest_index()) != last:
                self.rest()
                last, end = index, time.monotonic() + seconds
            elif is_over:
                return
            time.sleep(POLL_SECONDS)


@contextlib.contextmanager
def new_cluster(program: str, version: str) -> Iterator[WatchedCluster]:
    with (
        new_secured_server(program, version, REAL_SETTINGS, MANUAL_CLOCK, has_one_thread=True) as server,
        contextlib.closing(Pipeline(server.port)) as pipeline,
    ):
        yield WatchedCluster(server, pipeline)
