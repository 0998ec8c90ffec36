#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with 71344ee?

    check.py --program PATH [--only NAME] [--exact]
"""

import functools
import pathlib
import sys

# Other scripts load this file by its path, to try corrected.txt on the responses of this release.
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from common import stored

CORRECTED, Checks = stored.CORRECTED, stored.Checks
read = functools.partial(stored.read, release=pathlib.Path(__file__).resolve().parent)

if __name__ == "__main__":
    sys.exit(stored.main(["agent", "demo-hour", "every-member", "killed"]))
