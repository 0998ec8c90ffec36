"""Runs each sample of a release's samples.tar.xz twice: the fixture starts the program, or it uses the server of `exec`."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable

from common.release import FOLDER, summary, usage

RUNNERS = {"python": ["pytest", "-q"], "go": ["go", "test", "-count=1", "-vet=off", "./..."]}


def passes(command: list[str], folder: pathlib.Path, first_on_path: pathlib.Path) -> bool:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("NOMAD")}
    environment["PATH"] = f"{first_on_path}{os.pathsep}{environment['PATH']}"
    ended = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=600, check=False)
    if ended.returncode != 0:
        print(f"FAILED {' '.join(command)}\n{ended.stdout}{ended.stderr}")
    return ended.returncode == 0


def passes_under_exec(program: pathlib.Path, folder: pathlib.Path, runs: dict[str, list[str]]) -> list[bool]:
    """runs has the command for each subfolder of the samples."""
    return [passes([str(program), "exec", "--", *command], folder / name, first_on_path=folder) for name, command in runs.items()]


def new_go_test() -> list[str]:
    """The command for the samples of Bubble, which need Go 1.25 or later. It prefers the Go that run.sh has installed."""
    go = shutil.which(str(FOLDER.parents[2] / "artifacts/go/bin/go")) or "go"
    return ["env", "-u", "GOROOT", "CGO_ENABLED=0", "GOTOOLCHAIN=local", go, "test", "-count=1", "-vet=off"]


def main(further: Callable[[pathlib.Path, pathlib.Path], list[bool]] = lambda _program, _folder: []) -> int:
    """further runs the other samples of a release. It gets the program and the folder of the samples."""
    if len(sys.argv) != 2 or not all(map(shutil.which, [sys.argv[1], "pytest", "go"])):
        usage()
    program = pathlib.Path(sys.argv[1]).resolve()
    results = []
    with tempfile.TemporaryDirectory() as name:
        scratch = pathlib.Path(name)
        shutil.unpack_archive(FOLDER / "samples.tar.xz", scratch)
        # A fixture that does not recognize the server of exec starts a second one. This program makes that fail.
        (scratch / "nomadnodes").write_text("#!/bin/sh\necho 'The fixture has not used the server of exec.' >&2\nexit 1\n")
        (scratch / "nomadnodes").chmod(0o755)
        for language, runner in RUNNERS.items():
            results.append(passes(runner, scratch / language, first_on_path=program.parent))
            results.append(passes([str(program), "exec", "--", *runner], scratch / language, first_on_path=scratch))
        results += further(program, scratch)
    return summary(results.count(True), results.count(False))
