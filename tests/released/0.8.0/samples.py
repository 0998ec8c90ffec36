#!/usr/bin/env python3
"""Checks that the fixtures of 0.8.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

The npm package of that release, and the one of this checkout, must find a server's archive of 0.8.0. Needs pytest, go and node.
"""

import sys

from common.archives import passes_with_archives
from common.samples import main


def npm(program, folder):
    return passes_with_archives(program, folder, "0.8.0", command_of=lambda _archive: "nomadnodes")


if __name__ == "__main__":
    sys.exit(main(npm))
