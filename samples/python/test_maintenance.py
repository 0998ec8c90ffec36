"""Tests maintenance.py: pytest"""

import pytest
from maintenance import Nomad
from pytest_nomadnodes import Clutter


@pytest.fixture
def client(nomad):
    nomad.add_nodes("web-1", "web-2")
    return Nomad(nomad.address)


def test_an_idle_node_is_taken_out(nomad, client):
    assert nomad.run(lambda: client.drain("web-1")) == []
    assert client.node("web-1")["SchedulingEligibility"] == "ineligible"
    assert client.node("web-2")["SchedulingEligibility"] == "eligible"


def test_a_job_moves_to_the_other_node(nomad, client):
    nomad.run_job("web", 2)
    assert nomad.run(lambda: client.drain("web-1")) == []
    allocs = nomad.call("GET", "/v1/job/web/allocations")
    assert [alloc["NodeName"] for alloc in allocs if alloc["DesiredStatus"] == "run"] == ["web-2", "web-2"]


def test_a_dead_node_with_the_same_name_is_left_alone(nomad, client):
    [dead] = nomad.add_clutter("default", Clutter.SAME_NAME)["Nodes"]
    nomad.run(lambda: client.drain(dead["Name"]))
    assert [node["Status"] for node in nomad.call("GET", "/v1/nodes") if node["LastDrain"]] == ["ready"]


def test_an_exception_of_the_worker_reaches_the_test(nomad, client):
    with pytest.raises(LookupError, match="no node called nobody"):
        nomad.run(lambda: client.drain("nobody"))


# On the cluster's clock, the run would skip the delay.
@pytest.mark.nomad_real_time
def test_a_timeout_says_what_the_worker_waits_for(nomad, client):
    nomad.call("PUT", "/_emulator/faults", {"Name": "slow", "Path": "/v1/nodes", "Delay": "10m"})
    with pytest.raises(TimeoutError, match=r"GET /v1/nodes.*: in progress \(fault rule slow\)"):
        nomad.run(lambda: client.drain("web-1"), timeout=2)


def test_a_cancelled_drain_is_an_error(nomad, client):
    nomad.run_job("web", 4)
    node = nomad.call("GET", "/v1/job/web/allocations")[0]["NodeID"]
    drain = nomad.start(lambda: pytest.raises(RuntimeError, client.drain_by_id, node))
    nomad.run_until(lambda: nomad.call("GET", f"/v1/node/{node}")["Drain"])
    nomad.call("POST", f"/v1/node/{node}/drain", {"DrainSpec": None, "MarkEligible": True})
    nomad.run_until(drain.done)
    assert drain.result().match("was cancelled")


def test_a_busy_node_that_is_down_is_not_empty(nomad, client):
    nomad.run_job("web", 1)
    node = nomad.call("GET", "/v1/job/web/allocations")[0]["NodeID"]
    nomad.call("PUT", f"/_emulator/node/{node}/status", {"Status": "down"})
    nomad.advance("1m")
    assert nomad.run(lambda: client.drain_by_id(node)) == ["web.g[0]"]
