#!/usr/bin/env python3
"""Checks that a later version keeps what 0.6.0 added to the control API, and what it corrected: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import json
import sys

from common.calls import JOB, MAIN, OTHER, A, Some, main, opened, same
from common.steps import TWO_NODES, advance, clusters, naming, start

SIZES = {"Cpu": {"CpuShares": 6000}, "Memory": {"MemoryMB": 4096}}
SIZED_NODE = {"ID": A, "Name": "a", "Status": "ready", "NodeResources": SIZES}


def task(name, memory, **fields):
    return {"Name": name, "Driver": "docker", "Resources": {"CPU": 100, "MemoryMB": memory}, **fields}


def run_job(ask, *tasks, **fields):
    ask("PUT", "/v1/jobs", {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": list(tasks)}], **fields}})
    advance(ask, "1m")


def misplaced_parameters(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/_emulator/condition?NoQuorum=true", {}, status=400)
    ask("PUT", f"/_emulator/node/{A}/reboot?joinafter=2m", status=400)
    ask("GET", "/_emulator/state?secret=true", status=400)
    ask("GET", "/_emulator/state?secrets", status=400)
    ask("PUT", "/_emulator/faults", {"Name": "kept", "Path": "/v1/regions", "Status": 500})
    ask("DELETE", "/_emulator/faults?name=other", status=400)
    ask("GET", "/v1/regions", status=500)


def accepted_parameters(ask):
    """Nomad's clients can add the first six to any request, although some are also fields of a body."""
    start(ask, TWO_NODES)
    for query in ("namespace=default", "region=global", "pretty", "stale", "index=1", "wait=1s", "unrelated=1"):
        ask("PUT", f"/_emulator/condition?{query}", {})
        ask("PUT", f"/_emulator/faults?{query}", {"Path": "/v1/regions", "Status": 500})
        ask("DELETE", f"/_emulator/faults?{query}")
        ask("PUT", f"/_emulator/state?{query}", TWO_NODES)


def published_port(ask):
    published = {"cluster": None, "headers": {"Host": "localhost:14646"}}
    cluster = {"Host": f"{OTHER}.localhost:14646", "Address": f"http://{OTHER}.localhost:14646"}
    ask("POST", f"/_emulator/clusters/{OTHER}", {"Seed": "empty"}, cluster, **published)
    ask("GET", "/_emulator/clusters", want={"Clusters": Some(cluster, {"Host": f"{MAIN}.localhost:14646"})}, **published)
    ask("DELETE", f"/_emulator/clusters/{OTHER}", cluster=None)


def cluster_time_in_the_feed(ask):
    start(ask, TWO_NODES)
    advance(ask, "90s")
    ask("GET", "/v1/nodes")
    with opened(ask, "GET", "/_emulator/feed") as feed:
        requests = json.loads(feed.readline())["Requests"]
    same(ask, "GET /_emulator/feed", Some({"Target": "/v1/nodes", "ClusterTime": naming("2026-01-01T00:01:30")}), requests)


def sized_node(ask):
    start(ask, {"Nodes": [SIZED_NODE], "Fill": True})
    resources = {
        "Cpu": {"CpuShares": 6000, "TotalCpuCores": 3},
        "Memory": {"MemoryMB": 4096},
        "Networks": Some({"Mode": "host"}, {"Mode": "bridge"}),
    }
    attributes = {"memory.totalbytes": str(4096 * 2**20), "unique.storage.bytestotal": str, "unique.network.ip-address": str}
    node = ask("GET", f"/v1/node/{A}", want={"NodeResources": resources, "Attributes": attributes})
    same(ask, "a disk that is left out is generated", True, node["NodeResources"]["Disk"]["DiskMB"] > 0)


def size_of_zero(ask):
    start(ask, {"Nodes": [{**SIZED_NODE, "NodeResources": {"Cpu": {"CpuShares": 0}, "Disk": {"DiskMB": 0}}}], "Fill": True})
    ask("GET", f"/v1/node/{A}", want={"NodeResources": {"Cpu": {"CpuShares": 0}, "Disk": {"DiskMB": 0}}})


def phases_of_a_sidecar(ask):
    """The group fits only if the sidecar does not count together with the poststop task."""
    start(ask, {"Nodes": [SIZED_NODE], "Fill": True})
    sidecar = task("sidecar", 2500, Lifecycle={"Hook": "prestart", "Sidecar": True})
    run_job(ask, task("main", 100), sidecar, task("cleanup", 2500, Lifecycle={"Hook": "poststop"}))
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "running"}])


def restart_of_an_agent(ask):
    nodes = {"Nodes": [SIZED_NODE], "Fill": True}
    start(ask, nodes)
    run_job(ask, task("main", 100))
    ask("PUT", "/_emulator/nodes", nodes)
    ask("GET", "/v1/job/web/evaluations", want=Some({"TriggeredBy": "node-update", "NodeID": A}))


def job_of_a_deleted_pool(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/v1/node/pools", {"Name": "old"})
    ask("PUT", "/v1/jobs", {"Job": {**JOB, "NodePool": "old"}})
    ask("DELETE", "/v1/job/web")
    advance(ask, "1m")
    ask("DELETE", "/v1/node/pool/old")
    ask("PUT", "/v1/job/web/revert", {"JobID": "web", "JobVersion": 0}, naming('nonexistent node pool "old"'), status=500)
    ask("DELETE", "/v1/job/web?purge=true")


if __name__ == "__main__":
    calls = [misplaced_parameters, accepted_parameters, published_port, cluster_time_in_the_feed]
    sys.exit(main(clusters, *calls, sized_node, size_of_zero, phases_of_a_sidecar, restart_of_an_agent, job_of_a_deleted_pool))
