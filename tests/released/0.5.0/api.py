#!/usr/bin/env python3
"""Checks that a later version has the public names that 0.5.0 added to .NET and the Go module: api.py SOURCE

SOURCE is a checkout. The pytest plugin got no new name. samples.py checks its option nomad_fixed_address.
"""

import sys

from common.names import main
from common.packages import package_names

if __name__ == "__main__":
    sys.exit(main(package_names))
