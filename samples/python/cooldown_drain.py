"""Retires the nodes of a class with a cooldown between them, also those that join in the meantime. Standard library only.

It has the limits of rolling_drain.py. With ACLs, the token needs read-job in every namespace.
"""

import json
import queue
import threading
import time
from collections.abc import Callable
from typing import Any

from maintenance import Nomad
from rolling_drain import EndMachine, retire


def watch(nomad: Nomad, node_class: str, found: queue.Queue[Any]) -> None:
    """Puts each node of the class into the queue once. It ends with None when no node is left, or with its exception."""
    seen: set[str] = set()
    index = 0
    try:
        while True:
            nodes, index = nomad.ask("GET", "/v1/nodes", filter=f"NodeClass == {json.dumps(node_class)}", index=index, wait="60s")
            if not nodes:
                found.put(None)
                return
            for node in nodes:
                if node["ID"] not in seen:
                    seen.add(node["ID"])
                    found.put(node)
    except Exception as error:  # noqa: BLE001 The drainer's thread raises it.
        found.put(error)


def retire_with_cooldown(
    nomad: Nomad, node_class: str, end_machine: EndMachine, seconds: float = 300, sleep: Callable[[float], None] = time.sleep
) -> None:
    found: queue.Queue[Any] = queue.Queue()
    threading.Thread(target=watch, args=(nomad, node_class, found), daemon=True).start()
    for node in iter(found.get, None):
        if isinstance(node, Exception):
            raise node
        # The first node waits, too, because an earlier start can have crashed during its cooldown.
        sleep(seconds)
        retire(nomad, node, end_machine)
