#!/usr/bin/env python3
"""Checks that a later version keeps what 0.7.0 added to the control API, and what it corrected: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import functools
import sys

from common.calls import OTHER, A, B, Some, main, same
from common.steps import TWO_NODES, advance, clusters, naming, start

NODE = {"ID": A, "Name": "a", "Status": "ready", "Fill": True}
TASK = {"Name": "t", "Driver": "docker"}
SHORT_TASK = {**TASK, "Config": {"run_for": "1s"}}


def run_job(ask, group, **fields):
    ask("PUT", "/v1/jobs", {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", **group}], **fields}})
    advance(ask, "1m")


def fields_in_any_spelling(ask):
    start(ask, TWO_NODES)
    for name in ("no_quorum", "NO-QUORUM"):
        ask("PUT", f"/_emulator/condition?{name}=true", {}, status=400)
    ask("PUT", "/_emulator/faults", {"Name": "kept", "Path": "/v1/regions", "Status": 500})
    for query in ("id=kept", "path=/v1/regions"):
        ask("DELETE", f"/_emulator/faults?{query}", status=400)
    ask("GET", "/v1/regions", status=500)


def host_without_a_port(ask):
    cluster = {"Host": f"{OTHER}.localhost", "Address": f"http://{OTHER}.localhost"}
    ask("POST", f"/_emulator/clusters/{OTHER}", {"Seed": "empty"}, cluster, cluster=None, headers={"Host": "localhost"})
    ask("DELETE", f"/_emulator/clusters/{OTHER}", cluster=None)


def fill_of_a_node(ask):
    for path in ("/_emulator/nodes", "/_emulator/state"):
        for fill in (False, True):
            start(ask, {})
            ask("PUT", path, {"Nodes": [NODE, {"ID": B, "Fill": False}], "Fill": fill})
            ask("GET", "/v1/nodes", want=Some({"ID": A, "Drivers": dict}, {"ID": B, "Drivers": None}))
        ask("PUT", path, {"Nodes": [{"Fill": "yes"}]}, status=400, like="Fill")


def node_with_only_cores(ask):
    start(ask, {"Nodes": [{**NODE, "NodeResources": {"Cpu": {"TotalCpuCores": 16}}}]})
    resources = {"Cpu": {"CpuShares": 40_000}, "NodeNetworks": Some({"Addresses": Some({"Family": "ipv4"})})}
    ask("GET", f"/v1/node/{A}", want={"NodeResources": resources})


def edited_shares(ask):
    start(ask, {"Nodes": [{**NODE, "NodeResources": {"Cpu": {"CpuShares": 2000}}}]})
    state = ask("GET", "/_emulator/state")
    resources = state["Nodes"][0]["NodeResources"]
    resources["Cpu"]["CpuShares"] = 8000
    ask("PUT", "/_emulator/state", state, {"Warnings": Some(naming("CpuShares"))})
    ask("GET", "/v1/nodes?resources=true", want=[{"NodeResources": {"Cpu": {"CpuShares": 2000}}}])
    del resources["Processors"]
    ask("PUT", "/_emulator/state", state)
    ask("GET", "/v1/nodes?resources=true", want=[{"NodeResources": {"Cpu": {"CpuShares": 8000}}}])


def finished_sysbatch_job(ask):
    start(ask, {"Nodes": [NODE]})
    for fields, runs in [({}, 1), ({"Priority": 60}, 1), ({"Meta": {"round": "2"}}, 2)]:
        run_job(ask, {"Tasks": [SHORT_TASK]}, Type="sysbatch", **fields)
        ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "complete"}] * runs)


def deployment_without_a_reschedule(ask):
    """With the times of the job, the task exits before it is healthy."""
    options = {"Seed": "empty", "UseJobTimes": True, "Clock": {"Mode": "manual"}}
    ask("POST", f"/_emulator/clusters/{OTHER}", options)
    ask_other = functools.partial(ask, cluster=OTHER)
    ask_other("PUT", "/_emulator/nodes", NODE)
    crash = {**TASK, "Config": {"run_for": "1s", "exit_code": 2}}
    policies = {"RestartPolicy": {"Attempts": 0, "Mode": "fail"}, "ReschedulePolicy": {"Attempts": 0, "Unlimited": False}}
    run_job(ask_other, {"Tasks": [crash], **policies})
    ask_other("GET", "/v1/job/web/deployment", want={"Status": "failed", "StatusDescription": "Failed due to unhealthy allocations"})
    ask("DELETE", f"/_emulator/clusters/{OTHER}")


def ports_of_a_task(ask):
    start(ask, {"Nodes": [NODE]})
    task = {**TASK, "Resources": {"Networks": [{"ReservedPorts": [{"Label": "task", "Value": 6379}]}]}}
    run_job(ask, {"Tasks": [task], "Networks": [{"ReservedPorts": [{"Label": "group", "Value": 5432}]}]})
    [listed] = ask("GET", f"/v1/node/{A}/allocations", want=[{"AllocatedResources": {"Shared": {"Ports": [{"Label": "group"}]}}}])
    ports = ask("GET", f"/v1/allocation/{listed['ID']}")["AllocatedResources"]["Shared"]["Ports"]
    same(ask, "the read of one allocation shares the ports of its tasks", Some({"Label": "group"}, {"Label": "task"}), ports)


if __name__ == "__main__":
    calls = [fields_in_any_spelling, host_without_a_port, fill_of_a_node, node_with_only_cores, edited_shares]
    sys.exit(main(clusters, *calls, finished_sysbatch_job, deployment_without_a_reschedule, ports_of_a_task))
