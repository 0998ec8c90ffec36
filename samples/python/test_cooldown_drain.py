"""Tests cooldown_drain.py: pytest"""

from datetime import datetime, timedelta

import pytest
from cooldown_drain import retire_with_cooldown
from maintenance import Nomad


@pytest.fixture(autouse=True)
def fleet(nomad):
    nomad.add_nodes("old-1", "old-2", "old-3", NodeClass="old")
    nomad.run_job("web", 2)
    nomad.add_nodes("new-1", NodeClass="new")


@pytest.mark.parametrize("nomad_options", [{"Acl": False}, {"Acl": True}], ids=["open", "acl"])
def test_three_nodes_take_two_cooldowns(nomad):
    nomad.run(lambda: retire_with_cooldown(Nomad(sleep=nomad.sleep), "old", nomad.terminate_by_service, sleep=nomad.sleep))

    check_retirement(nomad)


def test_the_cooldown_survives_a_crash(nomad):
    """Only a sweep crashes the service: nomadnodes exec --sweep -- pytest -k survives_a_crash"""
    service = nomad.start(lambda: retire_with_cooldown(Nomad(), "old", nomad.terminate_by_service), restartable=True)
    nomad.run_until(service.done)

    check_retirement(nomad)


def check_retirement(nomad):
    drains = [change for change in nomad.call("GET", "/_emulator/history")["Changes"] if change["Change"] == "drain-started"]
    # The retry after a lost response can drain the same node again.
    first, second, third = {drain["Name"]: datetime.fromisoformat(drain["Time"][:19]) for drain in drains}.values()
    assert min(second - first, third - second) >= timedelta(minutes=5)
    nomad.check("drained-at-most", count=1)
    nomad.check("run-at-least", job="web", count=1)
    nomad.check("drained-without-force")
    nomad.check("drained-before-removal")
