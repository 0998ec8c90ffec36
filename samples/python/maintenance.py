"""Takes a machine out of a Nomad cluster: nothing new comes to it, what runs on it moves away. Standard library only."""

import json
import os
import time
import urllib.parse
import urllib.request
from typing import Any


class Nomad:
    def __init__(self, address: str | None = None) -> None:
        self.address = address or os.environ.get("NOMAD_ADDR", "http://127.0.0.1:4646")

    def ask(self, method: str, path: str, body: object = None, **query: object) -> tuple[Any, int]:
        """Returns the body and the index of the response."""
        url = f"{self.address}{path}?{urllib.parse.urlencode(query)}"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(url, data, {"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}, method=method)
        with urllib.request.urlopen(request, timeout=90) as response:
            return json.load(response), int(response.headers.get("X-Nomad-Index", 0))

    def node(self, name: str) -> Any:
        nodes, _ = self.ask("GET", "/v1/nodes", filter=f'Name == "{name}"')
        if not nodes:
            raise LookupError(f"There is no node called {name}.")
        return nodes[0]

    def drain(self, name: str, deadline_seconds: int = 3600) -> list[str]:
        """Drains a node and waits until it is done; gives the names of what then still runs there."""
        node_id = self.node(name)["ID"]
        self.ask("PUT", f"/v1/node/{node_id}/drain", {"DrainSpec": {"Deadline": deadline_seconds * 10**9}})
        node, index = self.ask("GET", f"/v1/node/{node_id}")
        limit = time.monotonic() + deadline_seconds + 600
        while node["DrainStrategy"] is not None:
            if time.monotonic() > limit:
                raise TimeoutError(f"{name} still drains ten minutes after its deadline.")
            node, index = self.ask("GET", f"/v1/node/{node_id}", index=index, wait="60s")
        allocs, _ = self.ask("GET", f"/v1/node/{node_id}/allocations")
        return [alloc["Name"] for alloc in allocs or [] if alloc["ClientStatus"] == "running"]
