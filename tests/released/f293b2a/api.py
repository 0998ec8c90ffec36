#!/usr/bin/env python3
"""Do the .NET packages of a later version still have every public type and member of f293b2a?

    api.py SOURCE

SOURCE is a checkout. Each line of api/PROJECT.txt must be in src/PROJECT/PublicAPI.*.txt, and not be marked *REMOVED*. The build holds
those files against the code.
"""

import sys

from common.names import main

if __name__ == "__main__":
    sys.exit(main())
