"""What the checks of all kinds need: the folder of the release, the corrected differences, and the last line of the output."""

import os
import pathlib
import re
import sys

# The folder of the script that runs.
FOLDER = pathlib.Path(sys.argv[0]).resolve().parent
# Differences that a later version made on purpose: regular expressions, one a line, in the file that CORRECTED names.
CORRECTED = (
    [re.compile(line) for line in pathlib.Path(os.environ["CORRECTED"]).read_text().splitlines() if line and line[0] != "#"]
    if "CORRECTED" in os.environ
    else []
)


def usage():
    """Ends with the description of the script that runs."""
    sys.exit(sys.modules["__main__"].__doc__)


def summary(passed, failed):
    """Prints the counts, and returns the exit code. A script that has checked nothing fails."""
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0
