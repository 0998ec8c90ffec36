#!/usr/bin/env python3
"""Checks that a later version keeps what 0.12.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import json
import sys

from common.calls import INDEX, A, main, same
from common.steps import TWO_NODES, UNSEEN, clusters, start, watch

LOCK = "/v1/var/leader"
SUPPLIED = {
    f"{LOCK}?lock-acquire": {"Path": "leader", "Lock": {"ID": "1", "TTL": "15s"}},
    f"/v1/client/allocation/{A}/restart": {"Index": 0},
    f"/v1/client/allocation/{A}/signal": {"Index": 0},
    "/v1/jobs/parse": {"ID": "web"},
}


def supplied_responses(ask):
    start(ask, TWO_NODES)
    for target, response in SUPPLIED.items():
        rule = {"Method": "WRITE", "Path": target.split("?")[0].replace(A, "*"), "Status": 200, "Text": json.dumps(response)}
        ask("POST", "/_emulator/faults", {"Faults": [rule]})
        ask("PUT", target, {}, response)
    for _ in range(300):
        ask.send("PUT", f"{LOCK}?lock-renew", {})
    ask("GET", "/_emulator/warnings", want={"Warnings": []})
    ask("GET", LOCK, status=404)


def watcher_notices_a_reset(ask):
    ask("POST", "/_emulator/reset", want=INDEX)
    ask("PUT", "/v1/namespace/team", {"Name": "team"})
    document = {"Document": json.dumps(ask("GET", "/_emulator/state"))}
    ask("POST", "/_emulator/reset", document, INDEX)
    before = int(ask.send("GET", "/v1/namespaces", headers=UNSEEN)[1]["X-Nomad-Index"])
    waiting = watch(ask)
    ask("POST", "/_emulator/reset", document, INDEX)
    same(ask, "a query that a reset ends has another index", True, int(waiting.result()[1]["X-Nomad-Index"]) not in (0, before))


if __name__ == "__main__":
    sys.exit(main(clusters, supplied_responses, watcher_notices_a_reset))
