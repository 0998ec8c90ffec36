#!/usr/bin/env python3
"""Checks that a later version has what 0.4.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import sys
import time

from common.calls import TIME, main, opened, same
from common.steps import BESIDE, TWO_NODES, advance, clusters, start, step, watch

LOOK = {"By": "0s", "Timeout": "50s"}


def open_responses(ask):
    """A bubble compares these numbers with what its own connections have received."""
    start(ask, TWO_NODES)
    step(ask, {"By": "0s", "Timeout": "0s"}, {"Open": {"Count": 0, "StreamBytes": [], "NextEmptyLine": None}})
    ask("PUT", "/_emulator/clock", {"Waits": "virtual"})
    query = watch(ask)
    step(ask, LOOK, {"Waiting": True, "Open": {"Count": 1, "StreamBytes": []}})
    with opened(ask, "GET", "/v1/event/stream?topic=NodePool:web") as stream:
        ask("PUT", "/v1/node/pools", {"Name": "web"})
        received = b""
        while b'"web"' not in received and (line := stream.readline()):
            received += line
        step(ask, LOOK, {"Waiting": True, "Open": {"Count": 2, "StreamBytes": [len(received)], "NextEmptyLine": TIME}})
    advance(ask, "2m")
    query.result()


def wait_for_threads(ask):
    """Of two threads that sleep, one wakes and stays silent. The step waits a second for it."""
    start(ask, TWO_NODES)
    look = {**LOOK, "WaitForThreads": True}
    short, long = (BESIDE.submit(ask.send, "POST", "/_emulator/clock/sleep", {"By": by}) for by in ("1s", "1h"))
    same(ask, "both threads sleep", True, any(step(ask, look, {"Waiting": True})["Watchers"] == 2 for _ in range(100)))
    began = time.monotonic()
    advance(ask, "1s")
    short.result()
    step(ask, look, {"Waiting": True, "Watchers": 1})
    same(ask, "the step has waited for the thread", True, time.monotonic() - began >= 1)
    advance(ask, "1h")
    long.result()
    step(ask, {"By": "0s", "Timeout": "0s", "WaitForThreads": False}, {"Waiting": bool})


if __name__ == "__main__":
    sys.exit(main(clusters, open_responses, wait_for_threads))
