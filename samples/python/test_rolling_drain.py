"""Tests rolling_drain.py against a NomadNodes server: NOMAD_ADDR=http://127.0.0.1:4646 python3 -m unittest"""

import threading
import time
import unittest
from concurrent.futures import Future

from rolling_drain import call, retire_all_at_once, retire_one_by_one

TASK = {"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}, "Resources": {"CPU": 100, "MemoryMB": 64}}
WEB = {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 4, "Tasks": [TASK]}]}


def add_nodes(node_class, count):
    nodes = [{"Name": f"{node_class}-{i}", "NodeClass": node_class, "Status": "ready"} for i in range(count)]
    call("PUT", "/_emulator/nodes", {"Nodes": nodes, "Fill": True})


def run(worker):
    """Lets time pass only while the worker waits for the cluster, until it has ended."""
    result = Future()

    def work():
        try:
            result.set_result(worker("old"))
        except OSError as error:
            result.set_exception(error)

    threading.Thread(target=work, daemon=True).start()
    deadline = time.monotonic() + 60
    while not result.done() and time.monotonic() < deadline:
        call("POST", "/_emulator/clock/step")
    result.result(timeout=0)


class RollingDrainTests(unittest.TestCase):
    def setUp(self):
        call("POST", "/_emulator/reset", {"Seed": "empty"})
        call("PUT", "/_emulator/clock", {"Mode": "manual"})
        add_nodes("old", 5)
        call("PUT", "/v1/jobs", {"Job": WEB})
        call("POST", "/_emulator/clock/advance", {"By": "1m"})
        add_nodes("new", 2)

    def check(self, worker):
        run(worker)
        history, _ = call("GET", "/_emulator/history")
        self.assertEqual(1, history["MostDraining"], "More than one node drained at a time.")
        self.assertGreaterEqual(history["Groups"][0]["Lowest"], 3, "web ran fewer than 3 allocations.")
        steps = [change["Change"] for change in history["Changes"] if change["Name"] == "old-0"]
        self.assertEqual(["drain-completed", "removed"], steps[-2:])

    def test_the_right_worker_passes(self):
        self.check(retire_one_by_one)

    def test_the_wrong_worker_is_caught(self):
        with self.assertRaisesRegex(AssertionError, "More than one node drained at a time"):
            self.check(retire_all_at_once)


if __name__ == "__main__":
    unittest.main()
