"""Retires the nodes of a class from a Nomad cluster: each is drained and then purged. Standard library only."""

import json
import os
import time
import urllib.parse
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from typing import Any

HOUR = 3600 * 10**9


def call(method: str, path: str, body: object = None, **query: object) -> tuple[Any, int]:
    """Returns the body and the index of the response."""
    url = f"{os.environ.get('NOMAD_ADDR', 'http://127.0.0.1:4646')}{path}?{urllib.parse.urlencode(query)}"
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}, method=method)
    with urllib.request.urlopen(request, timeout=90) as response:
        return json.load(response), int(response.headers.get("X-Nomad-Index", 0))


def nodes_of(node_class: str) -> list[str]:
    nodes, _ = call("GET", "/v1/nodes", filter=f"NodeClass == {json.dumps(node_class)}")
    return [node["ID"] for node in nodes]


def retire(node_id: str) -> None:
    call("POST", f"/v1/node/{node_id}/drain", {"DrainSpec": {"Deadline": HOUR}})
    node, index = call("GET", f"/v1/node/{node_id}")
    limit = time.monotonic() + 70 * 60
    while node["DrainStrategy"] is not None:
        if time.monotonic() > limit:
            raise TimeoutError(f"{node_id} still drains ten minutes after its deadline.")
        node, index = call("GET", f"/v1/node/{node_id}", index=index, wait="60s")
    call("POST", f"/v1/node/{node_id}/purge")


def retire_one_by_one(node_class: str) -> None:
    for node_id in nodes_of(node_class):
        retire(node_id)


def retire_all_at_once(node_class: str) -> None:
    """Deliberately wrong: the cluster loses all of these nodes at the same time."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(retire, nodes_of(node_class)))
