#!/usr/bin/env python3
"""Checks that the fixtures of 0.6.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

Needs pytest, go and node.
"""

import sys

from common.samples import main, passes_under_exec


def javascript(program, folder):
    return passes_under_exec(program, folder, {"javascript": ["node", "--test"]})


if __name__ == "__main__":
    sys.exit(main(javascript))
