"""Runs the program under test."""

import contextlib
import http.client
import json
import os
import pathlib
import signal
import subprocess
import time
from typing import Any

PATIENCE = 60
# The releases have responded in this form of JSON, so the checks expect it.
RECORDED_VERSION = "2.0-macos"
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith(("NOMADNODES_", "NOMAD_"))}


class Server:
    """The program as a server. Its log is in the folder."""

    def __init__(self, program: str, arguments: list[str], folder: pathlib.Path) -> None:
        self.ready = folder / "ready"
        self.log = folder / "log"
        with open(self.log, "wb") as log:
            self.process = subprocess.Popen(
                [program, *arguments, "-ready-file", str(self.ready)], stdout=log, stderr=log, cwd=folder, env=ENVIRONMENT
            )
        until = time.monotonic() + PATIENCE
        while not self.ready.exists():
            if self.process.poll() is not None or time.monotonic() > until:
                self.stop()
                raise RuntimeError("does not start: " + self.log.read_text(errors="replace").strip()[-600:])
            time.sleep(0.02)
        self.address = self.ready.read_text().strip().split("//")[1]

    def ask(self, method: str, path: str, body: Any = None, token: str = "") -> dict[str, Any]:
        """Sends bytes as curl does, and any other body as JSON."""
        headers = {"X-Nomad-Token": token} if token else {}
        if isinstance(body, bytes):
            headers["Content-Type"] = "application/x-www-form-urlencoded"
        elif body is not None:
            body = json.dumps(body)
        with contextlib.closing(http.client.HTTPConnection(self.address, timeout=PATIENCE)) as connection:
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            text = answer.read().decode().replace(self.address, "{address}")
            index = answer.getheader("X-Nomad-Index")
        try:
            value = json.loads(text)
        except ValueError:
            value = text
        return {"Status": answer.status, "Index": index, "Body": value}

    def state(self) -> Any:
        return self.ask("GET", "/_emulator/state?secrets=true")["Body"]

    def stop(self) -> None:
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(PATIENCE)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
