#!/usr/bin/env python3
"""Checks that a later version keeps what 0.9.0 added to the control API and to seeds: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import sys

from common.calls import JOB, A, B, Some, main, same
from common.steps import HOUR, ONE_NODE, RUNNING, TWO_NODES, advance, clusters, first_line, start

ALLOCATIONS = "/v1/job/web/allocations"


def runs_of_a_rehearsal(ask):
    start(ask, RUNNING)
    report = {"Passed": True, "Runs": 10, "RunsWithLoss": 0, "Verdict": str, "Note": str, "Jobs": [{"Lost": 0, "Reason": str}]}
    ask("POST", "/_emulator/rehearse", {"Nodes": [A]}, report)
    ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Runs": 101}, status=400, like="Runs")
    start(ask, ONE_NODE)
    report = {"Passed": False, "Runs": 3, "RunsWithLoss": 3, "Jobs": [{"JobID": "web", "Lost": 2, "Reason": str}]}
    ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Runs": 3}, report)


def evaluation_of_a_seeded_job(ask):
    start(ask, {**TWO_NODES, "Jobs": [{**JOB, "Evaluate": False}]})
    advance(ask, "1m")
    ask("GET", ALLOCATIONS, want=[])
    start(ask, {**RUNNING, "Jobs": [{**JOB, "Evaluate": True}], "Allocs": RUNNING["Allocs"][:1]})
    advance(ask, "1m")
    ask("GET", ALLOCATIONS, want=[{"ClientStatus": "running"}] * 2)


def scheduler_configuration_of_a_seed(ask):
    start(ask, {**TWO_NODES, "SchedulerConfiguration": {"SchedulerAlgorithm": "spread"}})
    ask("GET", "/v1/operator/scheduler/configuration", want={"SchedulerConfig": {"SchedulerAlgorithm": "spread"}})


def drain_of_a_seed(ask):
    first, second = TWO_NODES["Nodes"]
    start(ask, {**RUNNING, "Nodes": [{**first, "DrainStrategy": {"Deadline": HOUR}}, second]})
    ask("GET", f"/v1/node/{A}", want={"SchedulingEligibility": "ineligible", "DrainStrategy": {"Deadline": HOUR}})
    advance(ask, "5m")
    ask("GET", f"/v1/node/{A}", want={"LastDrain": {"Status": "complete"}})
    ask("GET", f"/v1/node/{B}/allocations", want=[{"ClientStatus": "running"}] * 2)


def generated_node(ask):
    start(ask, TWO_NODES)
    drivers = {name: {"Detected": True, "Healthy": True} for name in ("docker", "exec", "raw_exec")}
    networks = Some({"Mode": "bridge"}, {"Mode": "host", "IP": str})
    ask("GET", f"/v1/node/{A}", want={"Drivers": drivers, "NodeResources": {"Networks": networks}})


def filters_in_the_feed(ask):
    for version, has_nil in [("1.9", False), ("2.0", True)]:
        start(ask, TWO_NODES, NomadVersion=version)
        same(ask, f"the feed of {version}", {"Cluster": {"FiltersHaveNil": has_nil}}, first_line(ask))


if __name__ == "__main__":
    seeds = [evaluation_of_a_seeded_job, scheduler_configuration_of_a_seed, drain_of_a_seed]
    sys.exit(main(clusters, runs_of_a_rehearsal, *seeds, generated_node, filters_in_the_feed))
