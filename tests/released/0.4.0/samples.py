#!/usr/bin/env python3
"""Checks that the fixtures of 0.4.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

Needs pytest, go and node. The samples of Bubble need Go 1.25 or later, on the PATH or where run.sh installs it.
"""

import shutil
import sys

from common.release import FOLDER
from common.samples import main, passes


def bubbles_and_javascript(program, folder):
    go = shutil.which(str(FOLDER.parents[2] / "artifacts/go/bin/go")) or "go"
    go_test = ["env", "-u", "GOROOT", "CGO_ENABLED=0", "GOTOOLCHAIN=local", go, "test", "-count=1", "-vet=off"]
    runs = {"samples/go/watcher": go_test, "tests/go": go_test, "javascript": ["node", "--test"]}
    return [passes([str(program), "exec", "--", *command], folder / name, first_on_path=folder) for name, command in runs.items()]


if __name__ == "__main__":
    sys.exit(main(bubbles_and_javascript))
