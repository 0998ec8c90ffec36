#!/usr/bin/env python3
"""Checks that a later version keeps what 0.9.0 added to `rehearse` and `export`: settings.py PROGRAM [PART ...]

Starts the program two at a time, on free ports of this machine.
"""

import json
import sys

from common.calls import JOB, A, Some
from common.commands import STILL
from common.processes import Server, main, run, same
from common.steps import DRAIN, ONE_NODE, RUNNING


def rehearse(folder, seed, *options):
    (folder / "seed.json").write_text(json.dumps(seed))
    ended = run(folder, "rehearse", "--seed", "./seed.json", "--drain", 'Name == "a"', "--deadline", "10m", "--json", *options)
    return {"code": ended["code"], "report": json.loads(ended["out"])}


def options_of_rehearse(folder):
    batch = {**RUNNING, "Jobs": [{**JOB, "Type": "batch"}]}
    lost = {"code": 2, "report": {"Passed": False, "Runs": 2, "Jobs": [{"Lost": 2}]}}
    same("the deadline kills batch work", lost, rehearse(folder, batch, "--runs", "2"))
    passed = {"code": 0, "report": {"Passed": True}}
    same("--Simulation:BatchDuration lets it finish", passed, rehearse(folder, batch, "--Simulation:BatchDuration", "1m"))
    same("--NomadVersion 1.9 replaces it", passed, rehearse(folder, batch, "--NomadVersion", "1.9"))


def contents_of_an_export(folder):
    with Server(folder, *STILL) as server:
        server.send("PUT", "/_emulator/state", {**ONE_NODE, "SchedulerConfiguration": {"SchedulerAlgorithm": "spread"}})
        server.send("PUT", f"/v1/node/{A}/drain", DRAIN)
        server.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        ended = run(folder, "export", "--from", server.url, "--allocations", "--output", "copy.json")
    same("export ends", {"code": 0}, ended)
    copy = {
        "SchedulerConfiguration": {"SchedulerAlgorithm": "spread"},
        "Nodes": [{"ID": A, "DrainStrategy": dict}],
        "Jobs": Some({"ID": "web", "Evaluate": True}),
    }
    same("the export has the configuration, the drain and the waiting work", copy, json.loads((folder / "copy.json").read_text("utf-8")))


if __name__ == "__main__":
    sys.exit(main(options_of_rehearse, contents_of_an_export))
