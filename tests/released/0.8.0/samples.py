#!/usr/bin/env python3
"""Checks that the fixtures of 0.8.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

The npm package of that release, and the one of this checkout, must find a server's archive of 0.8.0. Needs pytest, go and node.
"""

import itertools
import json
import shutil
import sys

from common.release import FOLDER
from common.samples import main, passes


def install_archives(program, folder):
    for system, cpu in itertools.product(["linux", "linux-musl", "osx"], ["x64", "arm64"]):
        archive = folder / f"node_modules/nomadnodes-{system}-{cpu}"
        archive.mkdir()
        (archive / "package.json").write_text(json.dumps({"name": archive.name, "version": "0.8.0", "bin": {"nomadnodes": "nomadnodes"}}))
        (archive / "nomadnodes").symlink_to(program)


def npm(program, folder):
    projects = [folder / "npm", folder / "upgraded"]
    shutil.copytree(*projects, ignore=shutil.ignore_patterns("node_modules"))
    shutil.copytree(FOLDER.parents[2] / "fixtures/javascript", folder / "upgraded/node_modules/nomadnodes")
    for project in projects:
        install_archives(program, project)
    # The program in this folder always fails.
    return [passes(["node", "--test"], project, first_on_path=folder) for project in projects]


if __name__ == "__main__":
    sys.exit(main(npm))
