"""Takes a machine out of a Nomad cluster: nothing new comes to it, what runs on it moves away. Standard library only.

It can report a busy machine as empty if its node is down, because Nomad eventually garbage collects the lost allocations.
With ACLs, the token needs read-job in every namespace. Otherwise, Nomad hides allocations, and a busy node looks empty.
"""

import http.client
import json
import os
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable
from typing import Any

# Together, they outlast a cluster that has no leader for two minutes.
RETRY_SECONDS = (1, 2, 4, 8, 15, 30, 30, 30)


class Nomad:
    def __init__(self, address: str | None = None, sleep: Callable[[float], None] = time.sleep) -> None:
        self.address = address or os.environ.get("NOMAD_ADDR", "http://127.0.0.1:4646")
        self.sleep = sleep

    def ask(self, method: str, path: str, body: object = None, **query: object) -> tuple[Any, int]:
        """Returns the body and the index of the response. It retries, so a write must be safe to repeat."""
        url = f"{self.address}{path}?{urllib.parse.urlencode(query)}"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(url, data, {"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}, method=method)
        for seconds in RETRY_SECONDS:
            try:
                return self.send(request)
            except (OSError, http.client.HTTPException) as error:
                if isinstance(error, urllib.error.HTTPError) and error.code < 500:
                    raise
            self.sleep(seconds)
        return self.send(request)

    def send(self, request: urllib.request.Request) -> tuple[Any, int]:
        try:
            with urllib.request.urlopen(request, timeout=90) as response:
                return json.load(response), int(response.headers.get("X-Nomad-Index", 0))
        except urllib.error.HTTPError as error:
            with error:
                text = error.read()
            # Nomad: a write for a node that does not exist gets status 500.
            if error.code == 500 and b"node not found" in text:
                raise LookupError(f"The node of {request.selector} does not exist.") from error
            raise

    def node(self, name: str) -> Any:
        nodes, _ = self.ask("GET", "/v1/nodes", filter=f'Name == "{name}"')
        if not nodes:
            raise LookupError(f"There is no node called {name}.")
        # A machine that was replaced leaves a dead node with the same name.
        return next((node for node in nodes if node["Status"] != "down"), nodes[0])

    def drain(self, name: str, deadline_seconds: int = 3600) -> list[str]:
        """Drains a node and waits until it is done; gives the names of what may then still run there."""
        return self.drain_by_id(self.node(name)["ID"], deadline_seconds)

    def drain_by_id(self, node_id: str, deadline_seconds: int = 3600) -> list[str]:
        self.ask("PUT", f"/v1/node/{node_id}/drain", {"DrainSpec": {"Deadline": deadline_seconds * 10**9}})
        node, index = self.ask("GET", f"/v1/node/{node_id}")
        limit = time.monotonic() + deadline_seconds + 600
        while node["DrainStrategy"] is not None:
            if time.monotonic() > limit:
                raise TimeoutError(f"{node['Name']} still drains ten minutes after its deadline.")
            node, index = self.ask("GET", f"/v1/node/{node_id}", index=index, wait="60s")
        if node["LastDrain"]["Status"] != "complete":
            raise RuntimeError(f"The drain of {node['Name']} was cancelled.")
        allocs, _ = self.ask("GET", f"/v1/node/{node_id}/allocations")
        # A machine that has lost contact with Nomad can still run its tasks.
        return [alloc["Name"] for alloc in allocs or [] if alloc["ClientStatus"] in ("running", "lost", "unknown")]
