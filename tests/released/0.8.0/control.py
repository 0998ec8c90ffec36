#!/usr/bin/env python3
"""Checks that a later version keeps what 0.8.0 added to the control API, and what it corrected: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import sys

from common.calls import A, B, Some, main
from common.steps import CORDON, TWO_NODES, advance, clusters, naming, start

NODE = {"ID": A, "Name": "a", "Status": "ready", "Fill": True}
TASK = {"Name": "t", "Driver": "docker"}
ALLOCATIONS = "/v1/job/web/allocations"


def run_job(ask, group, want=None, **fields):
    ask("PUT", "/v1/jobs", {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [TASK], **group}], **fields}}, want)
    advance(ask, "1m")


def liking(name):
    return [{"LTarget": "${node.unique.name}", "Operand": "=", "RTarget": name, "Weight": 100}]


def writes_of_the_service(ask):
    start(ask, TWO_NODES)
    ask(*CORDON)
    ask("GET", "/_emulator/explanation", want={"Requests": {"Writes": [{"Method": "PUT"}], "TimedOut": []}})


def size_of_null(ask):
    start(ask, {"Nodes": [{**NODE, "NodeResources": {"Memory": {"MemoryMB": None}}}]})
    run_job(ask, {})
    ask("GET", ALLOCATIONS, want=[{"ClientStatus": "running"}])


def counts_on_each_node(ask):
    for kind, count in [("system", 0), ("sysbatch", 2)]:
        start(ask, TWO_NODES)
        run_job(ask, {"Count": count}, Type=kind)
        ask("GET", ALLOCATIONS, want=[dict] * 2 * count)


def sticky_disk(ask):
    for is_sticky, node in [(True, A), (False, B)]:
        start(ask, TWO_NODES)
        for name in "ab":
            run_job(ask, {"EphemeralDisk": {"Sticky": is_sticky}}, Affinities=liking(name), Meta={"likes": name})
        ask("GET", ALLOCATIONS, want=Some({"JobVersion": 1, "NodeID": node}))


def memory_without_a_limit(ask):
    start(ask, TWO_NODES)
    run_job(ask, {"Tasks": [{**TASK, "Resources": {"MemoryMaxMB": -1}}]}, want={"Warnings": naming("oversubscription")})


def failed_main_task(ask):
    start(ask, TWO_NODES)
    crash = {**TASK, "Name": "crash", "Config": {"run_for": "20s", "exit_code": 1}}
    run_job(ask, {"Tasks": [TASK, crash], "ReschedulePolicy": {"Attempts": 0, "Unlimited": False}})
    ask("GET", ALLOCATIONS, want=[{"ClientStatus": "failed", "TaskStates": {"t": {"State": "dead"}}}])


def scaling_policy_of_a_stopped_job(ask):
    start(ask, TWO_NODES)
    run_job(ask, {"Scaling": {"Min": 1, "Max": 3, "Enabled": True}})
    ask("DELETE", "/v1/job/web")
    ask("GET", "/v1/job/web", want={"TaskGroups": [{"Scaling": {"Enabled": False}}]})


if __name__ == "__main__":
    jobs = [counts_on_each_node, sticky_disk, memory_without_a_limit, failed_main_task, scaling_policy_of_a_stopped_job]
    sys.exit(main(clusters, writes_of_the_service, size_of_null, *jobs))
