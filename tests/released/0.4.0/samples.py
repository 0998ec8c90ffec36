#!/usr/bin/env python3
"""Checks that the fixtures of 0.4.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

Needs pytest, go and node. The samples of Bubble need Go 1.25 or later, on the PATH or where run.sh installs it.
"""

import sys

from common.samples import main, new_go_test, passes_under_exec


def bubbles_and_javascript(program, folder):
    runs = {"samples/go/watcher": new_go_test(), "tests/go": new_go_test(), "javascript": ["node", "--test"]}
    return passes_under_exec(program, folder, runs)


if __name__ == "__main__":
    sys.exit(main(bubbles_and_javascript))
