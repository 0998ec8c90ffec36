"""A known difference is excused, but not together with a mistake."""

from dataclasses import replace

import pytest
from known_rules import matching_rules
from timeline_parts import Job, Step, Timeline
from view_differences import Difference
from views import Alloc, Deployment, Node, StoredJob, with_only_latest_counters

STORED = StoredJob("running", version=0, count=1, stable=True, stop=False)
UNKNOWN = Alloc("n1", 0, "run", "unknown", healthy=True, canary=False)
REPLACEMENT = Alloc("n2", 0, "run", "running", healthy=False, canary=False)
SUCCESSFUL = Deployment(0, "successful", total=1, placed=1, healthy=1, awaits_promotion=False, failure="")
BLOCKED_VIEW = {"response": 200, "a job": STORED, "a deployments": [SUCCESSFUL], "a blocked": True}


def rules_after(step, job, before, real_changes, our_changes):
    timeline = Timeline(seed=1, rooms={}, first_nodes=(), jobs={"a": job}, steps=(step,))
    return matching_rules(Difference(timeline, [before], before | real_changes, before | our_changes))


def rules_after_late_replacement(mistake):
    before = BLOCKED_VIEW | {"a allocs": [UNKNOWN]}
    return rules_after(Step("add", node="n2"), Job("service", disconnect=True), before, {}, {"a allocs": [UNKNOWN, REPLACEMENT]} | mistake)


def deployments(*all_of_job):
    return {"a deployments": with_only_latest_counters(list(all_of_job))}


def test_late_replacement_is_excused():
    assert rules_after_late_replacement({}) == ("unknown_work_and_later_room",)


@pytest.mark.parametrize("mistake", [
    pytest.param({"a job": replace(STORED, count=2)}, id="count"),
    pytest.param({"a job": replace(STORED, stable=False)}, id="Stable"),
    pytest.param({"a job": replace(STORED, stop=True)}, id="Stop"),
    pytest.param({"a job": None}, id="missing job"),
    pytest.param({"a allocs": [UNKNOWN, REPLACEMENT, REPLACEMENT]}, id="surplus allocation"),
    pytest.param({"a summary": {"Queued": 1}}, id="surplus Queued"),
])
def test_late_replacement_with_a_mistake_is_not_excused(mistake):
    assert not rules_after_late_replacement(mistake)


def test_wrong_response_is_not_excused():
    draining = Node("ready", "ineligible", "draining")
    situation = Step("force", node="n1"), Job("service"), BLOCKED_VIEW | {"n1 node": draining, "n2 node": draining}
    complete = {"n1 node": draining._replace(drain="complete")}

    assert rules_after(*situation, {}, complete) == ("forced_drain_beside_another",)
    assert not rules_after(*situation, {}, complete | {"response": 500})


def test_stable_may_follow_a_deployment_that_nomad_lacks():
    failed = SUCCESSFUL._replace(status="failed")
    real = deployments(failed) | {"a job": replace(STORED, stable=False)}
    ours = deployments(failed, SUCCESSFUL._replace(version=1))

    assert rules_after(Step("update", job="a"), Job("system"), BLOCKED_VIEW, real, ours) == ("system_job_after_failed_deployment",)


def test_further_deployment_is_excused_only_if_it_is_empty():
    situation = Step("open", node="n1"), Job("service"), BLOCKED_VIEW | {"n1 node": Node("down", "eligible", "")}
    empty = SUCCESSFUL._replace(status="running", placed=0, healthy=0)

    assert rules_after(*situation, deployments(SUCCESSFUL, empty), {}) == ("down_node_becomes_eligible",)
    assert not rules_after(*situation, deployments(SUCCESSFUL, empty._replace(placed=1)), {})


def test_deployment_may_stay_running_during_a_drain_only_in_nomad():
    situation = Step("wait"), Job("service"), BLOCKED_VIEW | {"n1 node": Node("ready", "ineligible", "draining")}
    running = deployments(SUCCESSFUL._replace(status="running"))

    assert rules_after(*situation, running, {}) == ("drain_overtakes_deployment",)
    assert not rules_after(*situation, {}, running)
