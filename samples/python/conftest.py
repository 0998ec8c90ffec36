"""Gives each test its own cluster with a manual clock, on the NomadNodes server at NOMAD_ADDR."""

import json
import os
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any, TypeVar

import pytest

T = TypeVar("T")


class Cluster:
    def __init__(self, address: str) -> None:
        self.address = address.rstrip("/")

    def call(self, method: str, path: str, body: object = None, **query: object) -> Any:
        """Sends a request that does not count as the worker's. An error or a failed check raises the server's text."""
        data = None if body is None else json.dumps(body).encode()
        headers = {"X-Emulator-Unseen": "true", "X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}
        request = urllib.request.Request(f"{self.address}{path}?{urllib.parse.urlencode(query)}", data, headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=90) as response:
                return json.loads(response.read() or "null")
        except urllib.error.HTTPError as error:
            text = error.read().decode()
        raise AssertionError("\n  ".join(json.loads(text)["Errors"]) if text.startswith('{"Errors"') else f"{method} {path}: {text}")

    def check(self, rule: str, **query: object) -> None:
        """Checks the history, as in check("drained-at-most", count=1)."""
        self.call("GET", f"/_emulator/history/check/{rule}", **query)

    def add_nodes(self, *names: str, **members: object) -> None:
        self.call("PUT", "/_emulator/nodes", {"Nodes": [{"Name": name, "Status": "ready", **members} for name in names], "Fill": True})

    def run_job(self, name: str, count: int) -> None:
        task = {"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}, "Resources": {"CPU": 100, "MemoryMB": 64}}
        self.call("PUT", "/v1/jobs", {"Job": {"ID": name, "TaskGroups": [{"Name": "g", "Count": count, "Tasks": [task]}]}})
        self.advance("1m")
        reasons = [text for job in self.call("GET", "/_emulator/explanation")["Jobs"] if job["ID"] == name for text in job["WaitsFor"]]
        assert not reasons, "\n".join(reasons)

    def advance(self, by: str) -> None:
        self.call("POST", "/_emulator/clock/advance", {"By": by})

    def run(self, worker: Callable[[], T], timeout: float = 30) -> T:
        """Lets time pass while the worker waits for the cluster. Returns its result, or raises its exception at once."""
        result: Future[T] = Future()

        def work() -> None:
            try:
                result.set_result(worker())
            except BaseException as error:  # noqa: BLE001 The test's thread raises it.
                result.set_exception(error)

        threading.Thread(target=work, daemon=True).start()
        end = time.monotonic() + timeout
        while not result.done():
            if time.monotonic() > end:
                raise TimeoutError(f"The worker has not ended within {timeout} s.\n{self.call('GET', '/_emulator/explanation')['Text']}")
            self.call("POST", "/_emulator/clock/step")
        return result.result()


@pytest.fixture
def nomad() -> Iterator[Cluster]:
    if "NOMAD_ADDR" not in os.environ:
        pytest.exit("NOMAD_ADDR is not set. Run the tests with: nomadnodes exec -- pytest", returncode=pytest.ExitCode.USAGE_ERROR)
    server, path = Cluster(os.environ["NOMAD_ADDR"]), f"/_emulator/clusters/test-{uuid.uuid4()}"
    yield Cluster(server.call("POST", path, {"Port": 0, "Seed": "empty", "UseJobTimes": True, "Clock": {"Mode": "manual"}})["Address"])
    server.call("DELETE", path)
