#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with 71344ee?

    check.py --program PATH [--only NAME] [--exact]
"""

import sys

from common.stored import main

if __name__ == "__main__":
    sys.exit(main(["agent", "demo-hour", "every-member", "killed"]))
