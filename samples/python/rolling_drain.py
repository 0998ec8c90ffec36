"""Retires the nodes of a class from a Nomad cluster: each is drained, ended and purged. Standard library only.

It does not check for spare capacity, and does nothing for an unknown class.
It can terminate a busy machine whose node is down, because Nomad eventually garbage collects the lost allocations.
With ACLs, the token needs read-job in every namespace. Otherwise, Nomad hides allocations, and a busy node looks empty.
"""

import contextlib
import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from maintenance import Nomad

# Ends the machine of the node with an ID, as a cloud does. It can return before the machine is off.
EndMachine = Callable[[str], None]


def nodes_of(nomad: Nomad, node_class: str) -> list[Any]:
    return list(nomad.ask("GET", "/v1/nodes", filter=f"NodeClass == {json.dumps(node_class)}")[0])


def is_work(alloc: Any, statuses: tuple[str, ...] = ("pending", "running")) -> bool:
    """A system job can stay on a drained node for ever."""
    return alloc["Job"]["Type"] in ("service", "batch") and alloc["ClientStatus"] in statuses


def wait_for_allocations(nomad: Nomad, node_id: str, seconds: int = 600) -> None:
    """A drain that reaches its deadline ends while tasks still stop."""
    path, limit = f"/v1/node/{node_id}/allocations", time.monotonic() + seconds
    allocs, index = nomad.ask("GET", path)
    while any(is_work(alloc) for alloc in allocs or []):
        if time.monotonic() > limit:
            raise TimeoutError(f"Allocations still run on {node_id}, {seconds} s after its drain.")
        allocs, index = nomad.ask("GET", path, index=index, wait="60s")
    if any(is_work(alloc, ("lost", "unknown")) for alloc in allocs or []):
        raise RuntimeError(f"Nomad has lost contact with {node_id}, whose tasks may still run.")


def wait_until_down(nomad: Nomad, node_id: str, seconds: int = 600) -> None:
    """A purged node whose agent still runs would register again. Even a finished job can keep a dead node disconnected."""
    alive, limit = f'ID == "{node_id}" and Status != down and Status != disconnected', time.monotonic() + seconds
    nodes, index = nomad.ask("GET", "/v1/nodes", filter=alive)
    while nodes:
        if time.monotonic() > limit:
            raise TimeoutError(f"{node_id} is not down, {seconds} s after its machine was terminated.")
        nodes, index = nomad.ask("GET", "/v1/nodes", filter=alive, index=index, wait="60s")


def retire(nomad: Nomad, node: Any, end_machine: EndMachine) -> None:
    nomad.drain_by_id(node["ID"])
    wait_for_allocations(nomad, node["ID"])
    if not nomad.ask("GET", "/v1/nodes", filter="Status == ready")[0]:
        raise RuntimeError("No node is ready. If the network has failed, the machines still run their tasks.")
    end_machine(node["ID"])
    wait_until_down(nomad, node["ID"])
    # If the response to a purge is lost, its retry finds no node.
    with contextlib.suppress(LookupError):
        nomad.ask("POST", f"/v1/node/{node['ID']}/purge")


def retire_one_by_one(nomad: Nomad, node_class: str, end_machine: EndMachine) -> None:
    for node in nodes_of(nomad, node_class):
        retire(nomad, node, end_machine)


def retire_all_at_once(nomad: Nomad, node_class: str, end_machine: EndMachine) -> None:
    """Deliberately wrong: the cluster loses all of these nodes at the same time."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: retire(nomad, node, end_machine), nodes_of(nomad, node_class)))
