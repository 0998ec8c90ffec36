#!/usr/bin/env python3
"""Checks that a later version keeps what 0.11.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import json
import sys

from common.calls import INDEX, JOB, ROOT, A, B, main
from common.steps import DRAIN, ONE_NODE, RUNNING, TWO_NODES, clusters, start


def seed_and_token_of_a_reset(ask):
    token = {"X-Nomad-Token": ROOT}
    for _ in range(2):
        ask("POST", "/_emulator/reset", {"Document": json.dumps(TWO_NODES), "Acl": True, "BootstrapSecret": ROOT}, INDEX)
        ask("GET", "/v1/nodes", want=[{"ID": A}, {"ID": B}], headers=token)
        ask("GET", "/v1/acl/token/self", want={"Type": "management"}, headers=token)
        ask("GET", "/v1/nodes", status=403)
    ask("POST", "/_emulator/reset", want=INDEX)
    ask("GET", "/v1/nodes", want=[])


def rows_of_a_rehearsal(ask):
    volume = {"Name": "data", "Type": "csi", "Source": "data", "AccessMode": "single-node-writer", "AttachmentMode": "file-system"}
    with_volume = {**RUNNING, "Jobs": [{**JOB, "TaskGroups": [{**JOB["TaskGroups"][0], "Volumes": {"data": volume}}]}]}
    for state, row in [
        (RUNNING, {"Judged": True, "StaysBelow": False}),
        (ONE_NODE, {"Judged": True, "StaysBelow": True}),
        (with_volume, {"Judged": False}),
    ]:
        start(ask, state)
        ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Runs": 1}, {"Jobs": [row]})


def letter_case_in_a_check(ask):
    start(ask, TWO_NODES)
    ask("PUT", f"/v1/node/{A}/drain", DRAIN)
    ask("GET", f"/_emulator/requests/check?path=/v1/node/{A}/drain&pointer=/DrainSpec&equals=%7B%22deadline%22:3600000000000%7D&count=1")


if __name__ == "__main__":
    sys.exit(main(clusters, seed_and_token_of_a_reset, rows_of_a_rehearsal, letter_case_in_a_check))
