#!/usr/bin/env python3
"""Checks that a later version has what 0.5.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import re
import socket
import sys
import time

from common.calls import MAIN, A, main, same
from common.steps import TWO_NODES, advance, clusters, end_sweep, naming, set_plan, start, step

LOOK = {"By": "0s", "Timeout": "0s"}


def at(time_of_day):
    """A reset returns a manual clock to this day."""
    return re.compile(rf"2026-01-01T{time_of_day}(\.0+)?(Z|\+00:00)")


def advance_first(ask):
    start(ask, TWO_NODES)
    step(ask, {**LOOK, "AdvanceFirst": "90s"}, {"Now": at("00:01:30")})
    step(ask, {**LOOK, "AdvanceFirst": "0s"}, {"Now": at("00:01:30")})


def fault_free(ask):
    start(ask, TWO_NODES)
    step(ask, LOOK, {"FaultFree": True})
    ask("PUT", "/_emulator/faults", {"Path": "/v1/nodes", "Status": 500})
    step(ask, LOOK, {"FaultFree": False})
    set_plan(ask, "GET /v1/nodes#1:error")
    step(ask, LOOK, {"FaultFree": False})
    end_sweep(ask)


def all_timers_follow(ask):
    """The retries pause only in real time, which does not count if all timers follow the cluster's clock."""
    for follow, warnings in [(True, [{"Kind": "retry-without-pause"}]), (False, [])]:
        start(ask, TWO_NODES)
        step(ask, {**LOOK, "AllTimersFollow": follow}, {})
        for _ in range(60):
            ask.send("GET", "/v1/node/pool/missing")
            time.sleep(0.01)
        ask("GET", "/_emulator/warnings", want={"Warnings": warnings})


def real_time_after(ask):
    """Nothing advances the clock, so only real time can end the query."""
    start(ask, TWO_NODES)
    ask("PUT", "/_emulator/clock", {"Waits": "virtual", "RealTimeAfter": "1s"})
    began = time.monotonic()
    ask("GET", "/v1/nodes?index=999999&wait=10ms", want=[dict, dict])
    same(ask, "the query has lasted for RealTimeAfter", True, time.monotonic() - began >= 0.9)


def attributes_of_a_reboot(ask):
    node = {"ID": A, "Status": "ready", "ExtraAttributes": {"kernel.version": "6.1", "kept": "yes"}}
    start(ask, {"Nodes": [node], "Fill": True})
    ask("PUT", f"/_emulator/node/{A}/reboot", {"JoinAfter": "90s", "ExtraAttributes": {"kernel.version": "6.12", "added": "yes"}})
    ask("GET", f"/v1/node/{A}", want={"Attributes": {"kernel.version": "6.1"}})
    advance(ask, "2m")
    ask("GET", f"/v1/node/{A}", want={"Status": "ready", "Attributes": {"kernel.version": "6.12", "added": "yes", "kept": "yes"}})


def not_implemented(ask):
    """The fixtures for Python and Go read the field from the first two responses. The request fails no check."""
    paths = ["warnings", "warnings/check?hints=true", "explanation", "sweep"]
    start(ask, TWO_NODES)
    for _ in range(2):
        ask("POST", "/v1/jobs/parse", {"JobHCL": 'job "web" {}'}, status=501)
    for path in paths:
        ask("GET", f"/_emulator/{path}", want={"NotImplemented": [naming("POST /v1/jobs/parse")]})
    start(ask, TWO_NODES)
    ask("GET", "/_emulator/warnings", want={"NotImplemented": []})


def cluster_time(ask):
    start(ask, TWO_NODES)
    ask("GET", "/v1/nodes")
    advance(ask, "90s")
    ask("GET", "/v1/nodes")
    both = [{"ClusterTime": at("00:00:00")}, {"ClusterTime": at("00:01:30")}]
    for path in ("requests?path=/v1/nodes", "requests/wait?path=/v1/nodes&count=2"):
        ask("GET", f"/_emulator/{path}", want={"Requests": both})


def read_many_times(ask, count):
    """Sends all requests before it reads a response, which is several times faster than one exchange after another."""
    request = f"GET /v1/regions HTTP/1.1\r\nHost: {ask.host}\r\nX-Emulator-Cluster: {MAIN}\r\n"
    host, port = ask.host.split(":")
    with socket.create_connection((host, int(port)), timeout=60) as connection, connection.makefile("rb") as responses:
        connection.sendall((f"{request}\r\n" * (count - 1) + f"{request}Connection: close\r\n\r\n").encode())
        return responses.read().count(b"HTTP/1.1 200")


def capacity_of_the_journal(ask):
    start(ask, TWO_NODES)
    # The buffers of a socket hold the requests of one batch, so the two sides cannot wait for each other.
    same(ask, "the responses", 10_000, sum(read_many_times(ask, 200) for _ in range(50)))
    ask("GET", "/_emulator/requests?path=/v1/nodes", want={"Dropped": 0})


if __name__ == "__main__":
    steps = [advance_first, fault_free, all_timers_follow]
    sys.exit(main(clusters, *steps, real_time_after, attributes_of_a_reboot, not_implemented, cluster_time, capacity_of_the_journal))
