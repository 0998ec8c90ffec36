"""Starts the program with settings, commands and flags, and compares what it prints and how it ends."""

import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

from common.calls import Conversation, faults
from common.release import CORRECTED, summary, usage

PROGRAM = pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else "").resolve()
PATIENCE = 60
results = []


def same(what, want, got):
    wrong = [one for one in faults(want, got) if not any(right.search(f"{what}: {one}") for right in CORRECTED)]
    results.append(not wrong)
    if wrong:
        print(f"FAILED {what}\n    " + "\n    ".join(wrong[:8]), flush=True)


def has(*texts):
    """A text that holds each of these."""
    return re.compile("".join(f"(?=.*{re.escape(one)})" for one in texts) + ".*", re.DOTALL)


def line(pattern):
    """A text with such a line."""
    return re.compile(f"(?s:.*\n)?{pattern}\n(?s:.*)")


def environment(more):
    return {**{name: value for name, value in os.environ.items() if not name.startswith(("NOMAD", "ASPNETCORE_"))}, **(more or {})}


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as one:
        return one.getsockname()[1]


def run(folder, *arguments, env=None, program=None):
    ended = subprocess.run(
        [program or PROGRAM, *arguments],
        cwd=folder,
        env=environment(env),
        capture_output=True,
        encoding="utf-8",
        timeout=PATIENCE,
        stdin=subprocess.DEVNULL,
        check=False,
    )
    return {"code": ended.returncode, "out": ended.stdout, "err": ended.stderr}


class Server:
    def __init__(self, folder, *arguments, env=None, program=None, ready=("-ready-file", "{}"), before=()):
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=folder))
        self.ready, self.headers = self.folder / "ready", {}
        with open(self.folder / "out", "wb") as out, open(self.folder / "err", "wb") as err:
            self.process = subprocess.Popen(
                [*before, program or PROGRAM, *arguments, *(one.format(self.ready) for one in ready)],
                cwd=folder,
                env=environment(env),
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=err,
            )
        if not until(lambda: self.ready.exists() or self.process.poll() is not None) or not self.ready.exists():
            raise RuntimeError(f"does not start: {self.stop()}")
        self.url = self.ready.read_text().strip()
        self.talk = Conversation(self.url)

    def send(self, method, path, body=None, headers=None):
        return self.talk.send(method, path, body, None, {**self.headers, **(headers or {})})

    def get(self, path):
        return self.send("GET", path)[2]

    def printed(self, name="out"):
        return (self.folder / name).read_text("utf-8")

    def stop(self, by=signal.SIGTERM):
        if self.process.poll() is None:
            self.process.send_signal(by)
            try:
                self.process.wait(PATIENCE)
            except subprocess.TimeoutExpired:
                self.process.kill()
        return {"code": self.process.wait(), "out": self.printed(), "err": self.printed("err")}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()


def until(test, seconds=PATIENCE):
    end = time.monotonic() + seconds
    while not (found := test()) and time.monotonic() < end:
        time.sleep(0.02)
    return found


def with_file(folder, text):
    """A copy of the program that has this appsettings.json."""
    copy = folder / "program"
    if not copy.exists():
        if (PROGRAM.parent / "nomadnodes.dll").exists():
            shutil.copytree(PROGRAM.parent, copy)
        else:
            copy.mkdir()
            shutil.copy(PROGRAM, copy)
    (copy / "appsettings.json").write_text(text, "utf-8")
    return copy / PROGRAM.name


def given(source, folder, values):
    """The arguments and options that give these settings by one source."""
    text = lambda value: ",".join(value) if isinstance(value, list) else value if isinstance(value, str) else json.dumps(value)
    if source == "flag":
        return [one for name, value in values.items() for one in (f"--{name}", text(value))], {}
    if source == "environment":
        return [], {"env": {"NOMADNODES_" + name.replace(":", "__"): text(value) for name, value in values.items()}}
    tree = {}
    for name, value in values.items():
        *sections, last = name.split(":")
        branch = tree
        for section in sections:
            branch = branch.setdefault(section, {})
        branch[last] = value
    return [], {"program": with_file(folder, "\ufeff// mine\r\n" + json.dumps(tree))}


def attempt(part):
    with tempfile.TemporaryDirectory(prefix="released-") as folder:
        try:
            part(pathlib.Path(folder).resolve())
        except (RuntimeError, OSError, LookupError, TypeError, ValueError, AttributeError, subprocess.SubprocessError) as error:
            results.append(False)
            print(f"FAILED {part.__name__}: the rest of it could not be asked: {error!r}"[:900], flush=True)


def main(*parts):
    """Runs the parts that the arguments name, or else all, two at a time. Each is a function of a new folder."""
    if len(sys.argv) < 2 or not os.access(PROGRAM, os.X_OK):
        usage()
    signal.signal(signal.SIGHUP, signal.SIG_DFL)  # under nohup, the program would inherit that it is ignored
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(attempt, [part for part in parts if part.__name__ in sys.argv[2:] or not sys.argv[2:]]))
    return summary(results.count(True), results.count(False))
