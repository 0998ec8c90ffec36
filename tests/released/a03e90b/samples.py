#!/usr/bin/env python3
"""Do the fixtures of a03e90b for Python and Go, of which users keep copies, pass their samples against a later server?

    samples.py PROGRAM

Each sample of samples.tar.xz runs twice: the fixture starts the program, or it uses the server of `exec`. Needs pytest and go.
"""

import sys

from common.samples import main

if __name__ == "__main__":
    sys.exit(main())
