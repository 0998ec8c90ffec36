#!/usr/bin/env python3
"""Checks that a later version keeps what 0.13.0 added to the control API: control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine, which nobody else uses.
"""

import sys

from common.calls import main
from common.steps import TWO_NODES, clusters, start


def region_is_accepted(ask):
    start(ask, TWO_NODES)
    ask("GET", "/_emulator/history/check/unavailable-at-most?count=1&region=global")
    ask("GET", "/_emulator/warnings?region=global", want={"Warnings": []})
    ask("GET", "/_emulator/requests?region=global")
    ask("GET", "/_emulator/warnings/check?region=global")
    ask("DELETE", "/_emulator/requests?region=global")
    ask("POST", "/_emulator/requests/interrupt?region=global")


if __name__ == "__main__":
    sys.exit(main(clusters, region_is_accepted))
