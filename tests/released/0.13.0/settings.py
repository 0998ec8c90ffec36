#!/usr/bin/env python3
"""Checks that a later version keeps what 0.13.0 added to the command line: settings.py PROGRAM [PART ...]"""

import sys

from common.processes import has, main, run, same


def help_after_a_setting(folder):
    for arguments in (["--Http:Port", "0", "--help"], ["--Seed", "--help"]):
        same(" ".join(arguments), {"code": 0, "out": has("Usage")}, run(folder, *arguments))


if __name__ == "__main__":
    sys.exit(main(help_after_a_setting))
