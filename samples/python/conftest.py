"""Gives each test that has the parameter `nomad` its own cluster with a manual clock. Copy this file beside your tests.

It uses the NomadNodes server at NOMAD_ADDR, or else starts `nomadnodes` from the PATH. It needs pytest 7 or later.
"""

from __future__ import annotations

import http.client
import json
import os
import re
import shutil
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import Future
from typing import Any, TypeVar

import pytest

T = TypeVar("T")

# No client can use this address, and its error shows the scheme.
NO_CLUSTER = "use-the-nomad-fixture://127.0.0.1:0"
CLIENT_VARIABLES = (
    "NOMAD_TOKEN", "NOMAD_REGION", "NOMAD_NAMESPACE", "NOMAD_HTTP_AUTH", "NOMAD_CACERT", "NOMAD_CAPATH",
    "NOMAD_CLIENT_CERT", "NOMAD_CLIENT_KEY", "NOMAD_TLS_SERVER_NAME", "NOMAD_SKIP_VERIFY",
)
MISSING_PROGRAM = """The program nomadnodes is not on the PATH, and no NomadNodes server responds at NOMAD_ADDR.
To get it, run one of these lines in a clone of NomadNodes, and add ~/.dotnet/tools or ~/.local/bin to the PATH:
  dotnet pack -o packages && dotnet tool install --global nomadnodes --source packages
  docker build --target file -o ~/.local/bin ."""
SLEEP = "/_emulator/clock/sleep"
WITHOUT_PROXY = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Cluster:
    def __init__(self, address: str, token: str | None = None) -> None:
        self.address = address.rstrip("/")
        self.token = os.environ.get("NOMAD_TOKEN", "") if token is None else token
        self.allowed: list[str] = []

    def call(self, method: str, path: str, body: object = None, **query: object) -> Any:
        """Sends a request that does not count as the worker's. An error or a failed check raises the server's text."""
        __tracebackhide__ = True
        data = None if body is None else json.dumps(body).encode()
        headers = {"X-Emulator-Unseen": "true", "X-Nomad-Token": self.token}
        url = f"{self.address}{path}?{urllib.parse.urlencode(query)}" if query else self.address + path
        timeout = None if path == SLEEP else 90
        try:
            with WITHOUT_PROXY.open(urllib.request.Request(url, data, headers, method=method), timeout=timeout) as response:
                return json.loads(response.read() or "null")
        except urllib.error.HTTPError as error:
            text = error.read().decode()
        raise AssertionError("\n  ".join(json.loads(text)["Errors"]) if text.startswith('{"Errors"') else f"{method} {path}: {text}")

    def check(self, rule: str, **query: object) -> None:
        """Checks the history, as in check("drained-at-most", count=1)."""
        __tracebackhide__ = True
        self.call("GET", f"/_emulator/history/check/{rule}", **query)

    def allow(self, *kinds: str) -> None:
        """Keeps warnings and hints of these kinds from failing the test, as in allow("forced-drain")."""
        self.allowed += kinds

    def add_nodes(self, *names: str, **members: object) -> list[str]:
        """Adds ready nodes, as in add_nodes("a", "b", NodeClass="old"). Returns their IDs."""
        nodes = [{"Name": name, "Status": "ready", **members} for name in names]
        return [node["ID"] for node in self.call("PUT", "/_emulator/nodes", {"Nodes": nodes, "Fill": True})["Nodes"]]

    def terminate(self, node_id: str) -> None:
        """Ends the machine of a node. Give it to the worker in place of the call to its cloud."""
        self.call("PUT", f"/_emulator/node/{node_id}/terminate")

    def run_job(self, name: str, count: int) -> None:
        """Registers a service, and lets a minute pass. Fails if the job does not run then."""
        task = {"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}, "Resources": {"CPU": 100, "MemoryMB": 64}}
        self.call("PUT", "/v1/jobs", {"Job": {"ID": name, "TaskGroups": [{"Name": "g", "Count": count, "Tasks": [task]}]}})
        self.advance("1m")
        reasons = [text for job in self.call("GET", "/_emulator/explanation")["Jobs"] if job["ID"] == name for text in job["WaitsFor"]]
        assert not reasons, "\n".join(reasons)

    def advance(self, by: str) -> None:
        """Moves the clock at once, as in advance("10m")."""
        self.call("POST", "/_emulator/clock/advance", {"By": by})

    def sleep(self, seconds: float) -> None:
        """Waits until `run` or `advance` has moved the clock that far. Give it to the worker in place of time.sleep."""
        self.call("POST", SLEEP, {"By": f"{max(seconds, 0):.6f}s"})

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
                advice = "If it sleeps, give it nomad.sleep in place of time.sleep."
                raise TimeoutError(f"The worker has not ended within {timeout} s. {advice}\n{self.explain()}")
            self.call("POST", "/_emulator/clock/step")
        return result.result()

    def explain(self) -> str:
        """Lists the applied faults, the failed and open requests of the worker, the warnings and hints, and what jobs and drains wait for."""
        return str(self.call("GET", "/_emulator/explanation")["Text"])


CLUSTER = pytest.StashKey[Cluster]()


def is_emulator(address: str) -> bool:
    """The address can be that of a real cluster, so the request has no token."""
    try:
        with WITHOUT_PROXY.open(f"{address.rstrip('/')}/_emulator/health", timeout=5) as response:
            return bool(json.load(response) == {"Status": "ok"})
    except (OSError, ValueError, http.client.HTTPException):
        return False


def pytest_configure() -> None:
    """Hides a real cluster before the tests are imported, because a module can read NOMAD_ADDR at its import."""
    if is_emulator(os.environ.get("NOMAD_ADDR", "")):
        return
    os.environ["NOMAD_ADDR"] = NO_CLUSTER
    for name in CLIENT_VARIABLES:
        os.environ.pop(name, None)
    hosts = os.environ.get("no_proxy") or os.environ.get("NO_PROXY")
    if hosts != "*":
        os.environ["no_proxy"] = f"{hosts},127.0.0.1" if hosts else "127.0.0.1"


@pytest.fixture(scope="session")
def nomad_server() -> Iterator[Cluster]:
    if os.environ["NOMAD_ADDR"] != NO_CLUSTER:
        yield Cluster(os.environ["NOMAD_ADDR"])
        return
    program = shutil.which("nomadnodes")
    if program is None:
        pytest.fail(MISSING_PROGRAM, pytrace=False)
    # The server runs until its command's input is closed, so it also ends if pytest is killed.
    holder = "import os, sys; print(os.environ['NOMAD_ADDR'], flush=True); sys.stdin.read()"
    command = [program, "exec", "--Seed", "empty", "--Log:Level", "off", "--", sys.executable, "-c", holder]
    pipe = subprocess.PIPE
    # In its own session, it outlasts Ctrl+C until the tests have cleaned up.
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, encoding="utf-8", start_new_session=True) as server:
        assert server.stdout
        address = server.stdout.readline().strip()
        if not address:
            pytest.fail(f"nomadnodes has not started: {server.communicate()[1]}", pytrace=False)
        yield Cluster(address)
        server.terminate()
        server.communicate()


@pytest.fixture
def nomad_options() -> dict[str, object]:
    """Override or parametrize this fixture to change the cluster, as with {"Acl": True} or {"NomadVersion": "1.9"}."""
    return {}


@pytest.fixture
def nomad(
    nomad_server: Cluster, nomad_options: dict[str, object], request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Cluster]:
    """An empty cluster. During the test, NOMAD_ADDR and NOMAD_TOKEN point at it."""
    name = re.sub("[^a-z0-9]+", "-", request.node.name.lower())[:50].strip("-")
    path = f"/_emulator/clusters/{name}-{uuid.uuid4().hex[:8]}"
    options = {"Port": 0, "Seed": "empty", "UseJobTimes": True, "Clock": {"Mode": "manual"}, **nomad_options}
    cluster = Cluster(nomad_server.call("POST", path, options)["Address"], token="")
    try:
        monkeypatch.setenv("NOMAD_ADDR", cluster.address)
        monkeypatch.delenv("NOMAD_TOKEN", raising=False)
        if cluster.call("GET", "/_emulator")["Acl"]:
            cluster.token = cluster.call("POST", "/v1/acl/bootstrap")["SecretID"]
            monkeypatch.setenv("NOMAD_TOKEN", cluster.token)
        request.node.stash[CLUSTER] = cluster
        yield cluster
    finally:
        nomad_server.call("DELETE", path)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Checks warnings and hints after a test has passed. In the fixture, pytest would report an error beside a passed test."""
    __tracebackhide__ = True
    if cluster := item.stash.get(CLUSTER, None):
        cluster.call("GET", "/_emulator/warnings/check", hints="true", allow=",".join(cluster.allowed))


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    """Adds the explanation to the report of a failure."""
    report = (yield).get_result()
    cluster = item.stash.get(CLUSTER, None)
    if cluster and report.failed and report.when != "teardown":
        try:
            text = cluster.explain()
        except (OSError, AssertionError, http.client.HTTPException) as error:
            text = f"The server gives none: {error}"
        report.sections.append(("Explanation of NomadNodes", text))
