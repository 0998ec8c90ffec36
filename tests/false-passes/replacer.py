"""A service that retires the nodes of the class "old". It can have one of the bugs that docs/false-passes.md describes."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable
from typing import Any
from urllib.request import urlopen

POLL = 30


class Replacer:
    def __init__(self, address: str, terminate: Callable[[str], object], bug: str | None) -> None:
        self.address = address
        self.terminate = terminate
        self.bug = bug

    def run(self) -> None:
        old = [node["ID"] for node in self.nodes() if node["NodeClass"] == "old" and node["Status"] == "ready"]
        for node in [old[0]] if self.bug == "expects-a-healthy-node" else old:
            self.retire(node)

    def retire(self, node: str) -> None:
        path = f"/v1/node/{node}"
        at_start = self.send(path)
        self.wait_for_replacement()
        current = at_start if self.bug == "uses-old-metadata" else self.send(path)
        if "keep" in (current["Meta"] or {}):
            return
        if self.bug != "skips-the-drain" and not self.drain(node):
            return
        self.terminate(node)
        if self.bug != "purges-at-once":
            wait_until(lambda: self.send(path)["Status"] == "down")
        self.send(f"{path}/purge", {})

    def wait_for_replacement(self) -> None:
        if self.bug == "trusts-the-boot-time":
            time.sleep(180)
        elif self.bug != "drains-too-early":
            wait_until(lambda: any(self.is_replacement(node) for node in self.nodes()))

    def is_replacement(self, node: Any) -> bool:
        is_eligible = node["SchedulingEligibility"] == "eligible" or self.bug == "counts-ineligible-nodes"
        return bool(node["NodeClass"] == "new" and node["Status"] == "ready" and is_eligible)

    def drain(self, node: str) -> bool:
        """Returns False if an operator has cancelled the drain."""
        path = f"/v1/node/{node}"
        self.send(f"{path}/drain", {"DrainSpec": {"Deadline": 120 * 10**9, "IgnoreSystemJobs": True}})
        wait_until(lambda: not self.send(path)["DrainStrategy"], every=10)
        if self.bug == "ignores-cancellation":
            return True
        if self.bug == "waits-for-ineligible":
            wait_until(lambda: self.send(path)["SchedulingEligibility"] == "ineligible")
        if self.send(path)["LastDrain"]["Status"] != "complete":
            return False
        wait_until(lambda: not self.is_busy(node))
        return True

    def is_busy(self, node: str) -> bool:
        namespace = "default" if self.bug == "reads-one-namespace" else "*"
        return any(
            allocation["NodeID"] == node
            and allocation["ClientStatus"] in ("pending", "running")
            and (allocation["JobType"] != "system" or self.bug == "waits-for-system-jobs")
            for allocation in self.send(f"/v1/allocations?namespace={namespace}")
        )

    def nodes(self) -> list[Any]:
        nodes, token = [], ""
        while True:
            with urlopen(f"{self.address}/v1/nodes?per_page=100&next_token={token}") as response:
                nodes += json.load(response)
                token = response.headers["X-Nomad-NextToken"]
            if not token or self.bug == "reads-one-page":
                return nodes

    def send(self, path: str, body: object = None) -> Any:
        with urlopen(self.address + path, None if body is None else json.dumps(body).encode()) as response:
            return json.load(response)


def wait_until(condition: Callable[[], bool], every: float = POLL) -> None:
    while not condition():
        time.sleep(every)


def watch(address: str, timeout: float | None) -> None:
    """Repeats a blocking query for the nodes until one gets a response."""
    while True:
        with contextlib.suppress(OSError), urlopen(f"{address}/v1/nodes?index=1&wait=500ms", timeout=timeout):
            return
