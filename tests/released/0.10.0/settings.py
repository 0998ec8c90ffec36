#!/usr/bin/env python3
"""Checks that a later version keeps what 0.10.0 added to `probe` and `agent`: settings.py PROGRAM [PART ...]

Starts the program two at a time, on free ports of this machine.
"""

import sys

from common.commands import STILL
from common.processes import Server, main, run, same

NEW_FLAGS = [
    "-client-intro-token=token",
    "-eventlog",
    "-eventlog-level=error",
    *(f"-consul-{agent}-failures-before-{level}=3" for agent in ("client", "server") for level in ("critical", "warning")),
]


def url_of_probe(folder):
    token = ["--Control:Token", "hush"]
    with Server(folder, *STILL, *token) as server:
        url = f"{server.url}/_emulator/health"
        same("probe with its URL before the settings", {"code": 0}, run(folder, "probe", url, *token))
        same("probe with its URL after the settings", {"code": 0}, run(folder, "probe", *token, url))


def flags_of_agent(folder):
    with Server(folder, "agent", "-dev", *NEW_FLAGS, "--Http:Port", "0") as server:
        same("agent accepts further flags", str, server.get("/v1/status/leader"))


if __name__ == "__main__":
    sys.exit(main(url_of_probe, flags_of_agent))
