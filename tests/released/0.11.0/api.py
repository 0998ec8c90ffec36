#!/usr/bin/env python3
"""Checks that a later version has the public members that 0.11.0 added to .NET: api.py SOURCE

SOURCE is a checkout. The fixtures for Python and Go got no new name.
"""

import sys

from common.names import main

if __name__ == "__main__":
    sys.exit(main())
