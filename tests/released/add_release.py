#!/usr/bin/env python3
"""Writes the folder of a new release: data directories that the program has written, its responses to them, and check.py.

Run it only if the release has changed what is stored.
"""

import argparse
import json
import lzma
import pathlib
import subprocess
import sys
import tarfile
import tempfile
from typing import Any

sys.dont_write_bytecode = True
from common import stored
from common.server import Server

RELEASED = pathlib.Path(__file__).resolve().parent
CHECK_SCRIPT = '''#!/usr/bin/env python3
"""Checks that a later version opens the data directories in this folder whole: check.py --program PATH"""

import sys

from common.stored import main

if __name__ == "__main__":
    sys.exit(main({names}))
'''
DIRECTORIES = {
    "imported": "a new directory that has imported a state with every table",
    "killed": "the same, but the server was killed, so the newest rows are only in the -wal",
    "upgraded": "a directory of schema version 6, migrated and written to",
}
# This directory has rows in every table. Its arguments, token and reads serve the new directories too.
SOURCE_NAME = "every-table"
SOURCE_RELEASE = RELEASED / "3f39038"
source = stored.read(SOURCE_NAME, SOURCE_RELEASE)


def start(program: str, data: pathlib.Path) -> Server:
    (data.parent / "ready").unlink(missing_ok=True)
    return Server(program, stored.arguments(source["Arguments"], data), data.parent)


def fill(program: str, data: pathlib.Path) -> Any:
    """Writes a data directory, and returns the state that the server has acknowledged."""
    writes = json.loads((RELEASED / "writes.json").read_text())
    if data.name == "upgraded":
        stored.unpack(SOURCE_NAME, data.parent, SOURCE_RELEASE).rename(data)
    else:
        writes.insert(0, ["PUT", "/_emulator/state", source["Answers"][0]["Body"]])
    server = start(program, data)
    try:
        for method, path, body in writes:
            response = server.ask(method, path, body, source["Token"])
            if response["Status"] >= 300:
                sys.exit(f"{data.name}: {method} {path}: {response}")
        state = server.state()
        if data.name == "killed":
            server.process.kill()
            server.process.wait()
        return state
    finally:
        server.stop()


def read_responses(program: str, data: pathlib.Path) -> list[dict[str, Any]]:
    server = start(program, data)
    try:
        paths = [read["Path"] for read in source["Answers"] if read["Method"] == "GET"]
        return [{"Method": "GET", "Path": path, **server.ask("GET", path, None, source["Token"])} for path in paths]
    finally:
        server.stop()


def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry


def add_directory(program: str, folder: pathlib.Path, name: str) -> None:
    with tempfile.TemporaryDirectory() as scratch:
        data = pathlib.Path(scratch, name)
        acknowledged = fill(program, data)
        with tarfile.open(folder / f"{name}.tar.xz", "w:xz") as archive:
            archive.add(data, name, filter=without_owner)
        responses = read_responses(program, data)
    if lost := list(stored.differences(acknowledged, responses[0]["Body"], exact=True)):
        sys.exit("\n".join([f"{name}: the state differs after a restart:", *lost]))
    recorded = {**source, "About": DIRECTORIES[name], "Answers": responses}
    (folder / f"{name}.answers.json.xz").write_bytes(lzma.compress(json.dumps(recorded).encode()))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=pathlib.Path, help="the published nomadnodes")
    parser.add_argument("folder", type=pathlib.Path, help="a new folder beside this script, named after the version")
    options = parser.parse_args()
    program, folder = str(options.program.resolve()), options.folder.resolve()
    if folder.exists() or folder.parent != RELEASED:
        parser.error(f"The folder must be a new one in {RELEASED}.")
    folder.mkdir()
    for name in DIRECTORIES:
        add_directory(program, folder, name)
    check = folder / "check.py"
    check.write_text(CHECK_SCRIPT.format(names=json.dumps(list(DIRECTORIES))))
    check.chmod(0o755)
    return subprocess.run([RELEASED / "run.sh", program, check, "--exact"], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
