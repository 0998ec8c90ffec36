"""Runs the Python calls of docs/false-passes.md. Each must pass with a correct service, and catch a bug that an ordinary test misses."""

import contextlib
import pathlib
import re
import threading

import pytest
from replacer import Replacer, watch

PAGE = pathlib.Path(__file__).parents[2] / "docs" / "false-passes.md"
LAST_ID = "ffffffff-0000-4000-8000-000000000000"


@pytest.fixture
def node(nomad, nomad_time):
    [node] = nomad.add_nodes("old", NodeClass="old", ID=LAST_ID)
    nomad.run_job("web", 2)
    return node


def launch(nomad):
    machine = {"Nodes": [{"NodeClass": "new"}], "Fill": True, "JoinAfter": "90s"}
    nomad.call("PUT", "/_emulator/nodes", machine)


def replacer(nomad, bug, terminate=None):
    return Replacer(nomad.address, terminate or nomad.terminate_by_service, bug).run


def assert_retired(nomad):
    assert LAST_ID not in [node["ID"] for node in nomad.call("GET", "/v1/nodes")], "The node remains."


def catches(bug):
    return pytest.mark.parametrize("bug", [None, bug])


@contextlib.contextmanager
def failing_with(nomad, bug, message):
    """Expects the failure if the service has a bug. It can come from the check of the warnings with which each test ends."""
    with pytest.raises((AssertionError, TimeoutError, IndexError), match=message) if bug else contextlib.nullcontext():
        yield
        nomad.call("GET", "/_emulator/warnings/check", hints="true")
    nomad.call("DELETE", "/_emulator/history")


def test_this_file_has_each_line_of_the_page():
    source = {line.strip() for line in pathlib.Path(__file__).read_text(encoding="utf-8").splitlines()}
    blocks = re.findall(r"^```python\n(.*?)^```", PAGE.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)
    lines = {line.partition("#")[0].strip() for block in blocks for line in block.splitlines()}

    assert lines
    assert lines - source == set()


@pytest.mark.parametrize(
    "bug",
    [
        "drains-too-early",
        "skips-the-drain",
        "ignores-cancellation",
        "waits-for-ineligible",
        "counts-ineligible-nodes",
        "uses-old-metadata",
        "purges-at-once",
        "reads-one-namespace",
        "waits-for-system-jobs",
        "trusts-the-boot-time",
        "expects-a-healthy-node",
        "reads-one-page",
    ],
)
def test_ordinary_test_misses_the_bug(nomad, node, bug):
    launch(nomad)
    nomad.run(replacer(nomad, bug, nomad.terminate))
    assert_retired(nomad)


@catches("drains-too-early")
def test_history(nomad, node, bug):
    launch(nomad)
    with failing_with(nomad, bug, "below"):
        nomad.run(replacer(nomad, bug))
        nomad.check("below-at-most", job="web", time="1m")


@catches("/v1/nodez")
def test_fault_rule_that_matches_nothing(nomad, node, bug):
    launch(nomad)
    nomad.call("POST", "/_emulator/faults", {"Path": bug or "/v1/nodes", "Delay": "1s", "Count": 1})
    with failing_with(nomad, bug, "nodez"):
        nomad.run(replacer(nomad, None))
        nomad.call("GET", "/_emulator/faults/check")


@catches("skips-the-drain")
def test_termination_by_the_service(nomad, node, bug):
    def terminate(node):
        nomad.terminate_by_service(node)

    launch(nomad)
    with failing_with(nomad, bug, "removed-while-running"):
        nomad.run(replacer(nomad, bug, terminate))


@pytest.mark.parametrize(
    ("mark_eligible", "bug", "message"),
    [
        (False, None, ""),
        (True, None, ""),
        (False, "ignores-cancellation", "removed-while-running"),
        (True, "waits-for-ineligible", "not met"),
    ],
)
def test_cancelled_drain(nomad, node, mark_eligible, bug, message):
    launch(nomad)
    with failing_with(nomad, bug, message):
        service = nomad.start(replacer(nomad, bug))
        nomad.run_until(lambda: nomad.call("GET", f"/v1/node/{node}")["Drain"])
        nomad.call("POST", f"/v1/node/{node}/drain", {"DrainSpec": None, "MarkEligible": mark_eligible})
        nomad.run_until(service.done, at_most=300)


@catches("counts-ineligible-nodes")
def test_new_node_becomes_ineligible(nomad, node, bug):
    with failing_with(nomad, bug, "below"):
        nomad.start(replacer(nomad, bug))
        [new] = nomad.add_nodes("new", NodeClass="new")
        nomad.call("POST", f"/v1/node/{new}/eligibility", {"Eligibility": "ineligible"})
        nomad.run_for(300)
        nomad.check("below-at-most", job="web", time="1m")


@catches("uses-old-metadata")
def test_metadata_changes(nomad, node, bug):
    launch(nomad)
    with failing_with(nomad, bug, "but found 1"):
        nomad.start(replacer(nomad, bug))
        nomad.call("POST", "/v1/client/metadata", {"NodeID": node, "Meta": {"keep": "true"}})
        nomad.run_for(300)
        nomad.call("GET", "/_emulator/requests/check", route="/v1/node/:id/drain", count=0)


@catches("purges-at-once")
def test_slow_termination(nomad, node, bug):
    def terminate(node):
        threading.Timer(30, nomad.terminate_by_service, [node]).start()

    launch(nomad)
    with failing_with(nomad, bug, "purged-while-alive"):
        nomad.start(replacer(nomad, bug, terminate))
        nomad.run_for(420)
        assert_retired(nomad)


def test_watch_without_a_timeout_passes_an_ordinary_test(nomad):
    nomad.run(lambda: watch(nomad.address, timeout=None))
    nomad.call("GET", "/_emulator/requests/check", count=1)


@catches("no-timeout")
def test_watch_gets_no_response(nomad, bug):
    def watch_nodes():
        watch(nomad.address, timeout=None if bug else 1)

    with failing_with(nomad, bug, "1 of 2 requests"):
        nomad.call("POST", "/_emulator/faults", {"Method": "WATCH", "Path": "/v1/nodes", "Delay": "24h", "Count": 1})
        threading.Thread(target=watch_nodes, daemon=True).start()
        nomad.call("GET", "/_emulator/requests/wait?method=WATCH&path=/v1/nodes&count=2&timeout=10s")


@catches("reads-one-namespace")
def test_slow_work_in_another_namespace(nomad, node, bug):
    nomad.call("POST", "/v1/namespace/reports", {"Name": "reports"})
    task = {"Name": "t", "Driver": "docker", "Config": {"run_for": "24h", "kill_after": "25s"}, "KillTimeout": 25 * 10**9}
    nomad.run_job("report", 1, Type="batch", Namespace="reports", TaskGroups=[{"Name": "g", "Tasks": [task]}])
    launch(nomad)
    with failing_with(nomad, bug, "ended-while-stopping"):
        nomad.run(replacer(nomad, bug))
        assert_retired(nomad)


@catches("waits-for-system-jobs")
def test_clutter(nomad, node, bug):
    nomad.add_clutter("default")
    launch(nomad)
    with failing_with(nomad, bug, "The node remains"):
        nomad.start(replacer(nomad, bug))
        nomad.run_for(420)
        assert_retired(nomad)


@catches("trusts-the-boot-time")
def test_machine_never_joins(nomad, node, bug):
    nomad.call("PUT", "/_emulator/nodes", {"Nodes": [{"Name": "new"}], "Fill": True, "JoinAfter": "8760h"})
    with failing_with(nomad, bug, "below"):
        nomad.start(replacer(nomad, bug))
        nomad.run_for(300)
        nomad.check("below-at-most", job="web", time="1m")


@catches("expects-a-healthy-node")
def test_no_healthy_node(nomad, node, bug):
    nomad.call("PUT", f"/_emulator/node/{node}/status", {"Status": "down"})
    with failing_with(nomad, bug, "out of range"):
        nomad.run(replacer(nomad, bug))


@catches("reads-one-page")
def test_several_pages(nomad, node, bug):
    nomad.call("POST", "/_emulator/nodes/scale", {"Count": 300})
    launch(nomad)
    with failing_with(nomad, bug, "The node remains"):
        nomad.run(replacer(nomad, bug))
        assert_retired(nomad)
