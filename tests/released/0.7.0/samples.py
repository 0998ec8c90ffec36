#!/usr/bin/env python3
"""Checks that the fixtures of 0.7.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

The sample of the npm package uses all its exports, and must also pass with the package of this checkout. Needs pytest, go and node.
"""

import shutil
import sys

from common.release import FOLDER
from common.samples import main, passes, passes_under_exec

NODE_TEST = ["node", "--test"]


def javascript_and_npm(program, folder):
    shutil.copytree(folder / "npm", folder / "upgraded", ignore=shutil.ignore_patterns("node_modules"))
    shutil.copytree(FOLDER.parents[2] / "fixtures/javascript", folder / "upgraded/node_modules/nomadnodes")
    with_own_server = passes(NODE_TEST, folder / "npm", first_on_path=program.parent)
    return [with_own_server, *passes_under_exec(program, folder, dict.fromkeys(["javascript", "npm", "upgraded"], NODE_TEST))]


if __name__ == "__main__":
    sys.exit(main(javascript_and_npm))
