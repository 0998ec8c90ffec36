#!/usr/bin/env python3
"""Checks that a later version opens the data directories in this folder whole: check.py --program PATH"""

import sys

from common.stored import main

if __name__ == "__main__":
    sys.exit(main(["imported", "killed", "upgraded"]))
