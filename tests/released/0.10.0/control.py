#!/usr/bin/env python3
"""Checks that a later version keeps what 0.10.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import json
import sys
import urllib.parse

from common.calls import INDEX, JOB, A, main
from common.steps import DRAIN, HOUR, ONE_NODE, RUNNING, TWO_NODES, advance, clusters, naming, start


def namespace_of_a_step(ask):
    start(ask, ONE_NODE)
    ask("PUT", "/v1/namespace/shop", {"Name": "shop"})
    ask("PUT", "/v1/jobs", {"Job": {**JOB, "Namespace": "shop"}})
    advance(ask, "1m")
    step = {"Step": "set", "Job": "web", "ClientStatus": "failed"}
    ask("PUT", f"/_emulator/node/{A}/client", {**step, "Namespace": "shop"}, INDEX)
    ask("GET", "/v1/job/web/allocations?namespace=shop", want=[{"ClientStatus": "failed"}] * 2)
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "running"}] * 2)
    ask("PUT", f"/_emulator/node/{A}/client", step, INDEX)
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "failed"}] * 2)


def objects_in_a_check(ask):
    start(ask, TWO_NODES)
    ask("PUT", f"/v1/node/{A}/drain", {**DRAIN, "Meta": {"by": "test", "why": "upgrade"}})
    for pointer, value, count in [("/Meta", {"why": "upgrade", "by": "test"}, 1), ("/DrainSpec", {"Deadline": 2 * HOUR}, 0)]:
        query = urllib.parse.urlencode({"path": f"/v1/node/{A}/drain", "pointer": pointer, "equals": json.dumps(value), "count": count})
        ask("GET", f"/_emulator/requests/check?{query}")


def work_that_is_not_judged(ask):
    volume = {"Name": "data", "Type": "csi", "Source": "data", "AccessMode": "single-node-writer", "AttachmentMode": "file-system"}
    start(ask, {**RUNNING, "Jobs": [{**JOB, "TaskGroups": [{**JOB["TaskGroups"][0], "Volumes": {"data": volume}}]}]})
    report = {"Passed": False, "RunsWithLoss": 0, "Jobs": [{"Lost": 0, "Reason": naming("not judged")}]}
    ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Runs": 2}, report)


def drivers_of_a_filled_node(ask):
    first, second = TWO_NODES["Nodes"]
    drivers = {"Drivers": {"exec": {"Detected": True, "Healthy": True}}}
    start(ask, {**TWO_NODES, "Nodes": [{**first, **drivers}, second]})
    ask("GET", "/v1/nodes?filter=" + urllib.parse.quote("docker in Drivers"), want=[{"Name": "b"}])


if __name__ == "__main__":
    sys.exit(main(clusters, namespace_of_a_step, objects_in_a_check, work_that_is_not_judged, drivers_of_a_filled_node))
