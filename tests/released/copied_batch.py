#!/usr/bin/env python3
"""Checks that the copied batch work that 0.21.0 has stored or exported keeps running. Its job "etl" has two allocations."""

import argparse
import lzma
import pathlib
import sys
import tarfile
import tempfile
import unittest
from typing import Any

from common.server import RECORDED_VERSION, Server

RELEASE = pathlib.Path(__file__).resolve().parent / "0.21.0"
program: str


class CopiedBatchWork(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory(prefix="released-")
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)

    def test_data_directory(self) -> None:
        with tarfile.open(RELEASE / "copied-batch.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "data_filter", None)
            archive.extractall(self.folder)
        self.start()
        self.expect_endless_work()

    def test_saved_state(self) -> None:
        self.start_with("copied-batch.state.json.xz")
        self.expect_endless_work()

    def test_export(self) -> None:
        self.start_with("copied-batch.export.json.xz")
        self.expect_endless_work()

    def expect_endless_work(self) -> None:
        """After a scaling, the evaluation with the mark has no allocation that would keep it from the garbage collection."""
        self.send("POST", "/v1/job/etl/scale", {"Count": 3, "Target": {"Group": "g"}})
        self.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        self.send("PUT", "/v1/system/gc")
        self.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        self.server.stop()
        self.start()
        self.send("POST", "/_emulator/clock/advance", {"By": "1h"})
        self.assertEqual(["running"] * 3, [alloc["ClientStatus"] for alloc in self.send("GET", "/v1/job/etl/allocations")])

    def start(self) -> None:
        (self.folder / "ready").unlink(missing_ok=True)
        settings = ["--Data:Directory=data", "--Http:Port=0", "--Seed=empty", "--Clock:Mode=manual", f"--NomadVersion={RECORDED_VERSION}"]
        self.server = Server(program, settings, self.folder)
        self.addCleanup(self.server.stop)

    def start_with(self, document: str) -> None:
        self.start()
        self.send("PUT", "/_emulator/state", lzma.decompress((RELEASE / document).read_bytes()))

    def send(self, method: str, path: str, body: Any = None) -> Any:
        answer = self.server.ask(method, path, body)
        self.assertEqual(200, answer["Status"], answer["Body"])
        return answer["Body"]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", required=True, help="the server's executable")
    program = str(pathlib.Path(parser.parse_args().program).resolve())
    unittest.main(argv=sys.argv[:1])
