#!/usr/bin/env python3
"""Checks that a later version has the names that 0.4.0 added to the pytest plugin and the Go module: api.py SOURCE

SOURCE is a checkout. That release added no public member to .NET.
"""

import sys

from common.names import main
from common.packages import package_names

if __name__ == "__main__":
    sys.exit(main(package_names))
