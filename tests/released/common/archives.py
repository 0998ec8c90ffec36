"""Runs a release's sample of the npm package with a server that only an archive of that release's form provides."""

import itertools
import json
import shutil

from common.release import FOLDER
from common.samples import passes


def install_archives(program, folder, version, command_of):
    for system, cpu in itertools.product(["linux", "linux-musl", "osx"], ["x64", "arm64"]):
        archive = folder / f"node_modules/nomadnodes-{system}-{cpu}"
        archive.mkdir()
        manifest = {"name": archive.name, "version": version, "bin": {command_of(archive.name): "nomadnodes"}}
        (archive / "package.json").write_text(json.dumps(manifest))
        (archive / "nomadnodes").symlink_to(program)


def passes_with_archives(program, folder, version, command_of):
    """Runs the sample with the package of its release, and with that of this checkout. command_of names an archive's command."""
    projects = [folder / "npm", folder / "upgraded"]
    shutil.copytree(*projects, ignore=shutil.ignore_patterns("node_modules"))
    shutil.copytree(FOLDER.parents[2] / "fixtures/javascript", folder / "upgraded/node_modules/nomadnodes")
    for project in projects:
        install_archives(program, project, version, command_of)
    # The program in this folder always fails.
    return [passes(["node", "--test"], project, first_on_path=folder) for project in projects]
