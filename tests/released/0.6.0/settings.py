#!/usr/bin/env python3
"""Checks that a later version keeps what 0.6.0 corrected in `exec` and the settings: settings.py PROGRAM [PART ...]

Starts the program two at a time, on free ports of this machine. Needs a POSIX shell and curl. Of a report, only names are compared.
"""

import sys

from common.calls import JOB, A, Some
from common.commands import STILL, script
from common.processes import Server, has, main, same

# The script keeps its lock for a real second, so that the other runs find it taken. It ignores the failure of its last request.
LOCKED = f"""
mkdir lock || exit 0
trap 'rmdir lock' EXIT
/bin/sleep 1
send v1/nodes
send v1/node/{A}/eligibility -d '{{"Eligibility": "ineligible"}}'
send v1/node/pools -X PUT -d '{{"Name": "spare"}}' || true
"""


def lock_in_a_parallel_sweep(folder):
    ended = script(folder, LOCKED, "--sweep", "--failures", "error", "--parallel", "3")
    same("exec --parallel finds a bug behind a lock", {"code": 1, "err": has("WRITE /v1/node/pools#1:error")}, ended)


def tilde_in_the_data_directory(folder):
    with Server(folder, "--Http:Port", "0", "--Seed", "empty", "--Data:Directory=~/x", env={"HOME": str(folder)}) as server:
        same("the note names the data directory", {"err": has(str(folder / "~/x"))}, server.stop())
    same("~ is the name of a folder", True, (folder / "~/x/nomadnodes.db").exists())


def gauges_of_capacity(folder):
    sizes = {"NodeResources": {"Memory": {"MemoryMB": 4096}}, "ReservedResources": {"Memory": {"MemoryMB": 1000}}}
    with Server(folder, *STILL, "--Telemetry:PublishNodeMetrics", "true") as server:
        server.send("PUT", "/_emulator/nodes", {"ID": A, "Status": "ready", "Fill": True, **sizes})
        server.send("PUT", "/v1/jobs", {"Job": JOB})
        server.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        # Each of the two allocations has the default of 300 MB.
        gauges = Some({"Name": "nomad.client.allocated.memory", "Value": 600}, {"Name": "nomad.client.unallocated.memory", "Value": 2496})
        same("the gauges leave out the reserve", {"Gauges": gauges}, server.get("/v1/metrics"))


if __name__ == "__main__":
    sys.exit(main(lock_in_a_parallel_sweep, tilde_in_the_data_directory, gauges_of_capacity))
