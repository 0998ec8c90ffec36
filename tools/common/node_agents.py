"""Plays the agents of client nodes against a real server."""

import contextlib
import datetime
import threading
import time
import uuid
from typing import Any

from rpc import RpcConnection

HEARTBEAT_SECONDS = 0.3
EXPIRY_SECONDS = 50


def secret_of(node_id: str) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, node_id))


def group_of(allocation: dict[str, Any]) -> Any:
    return next(group for group in allocation["Job"]["TaskGroups"] if group["Name"] == allocation["TaskGroup"])


def next_client_status(allocation: dict[str, Any], action: dict[str, str]) -> str | None:
    """Returns the status that the action gives the allocation, or None if the action does not concern it."""
    desired, status = allocation["DesiredStatus"], allocation["ClientStatus"]
    match action["Step"]:
        case "run":
            return "running" if desired == "run" and status == "pending" else None
        case "stop":
            return "complete" if desired in ("stop", "evict") and status in ("pending", "running", "unknown") else None
        case "set":
            return action["ClientStatus"] if allocation["JobID"] == action["Job"] else None
    raise ValueError(f"A client cannot do '{action['Step']}'.")


def update_of(allocation: dict[str, Any], status: str, reports_health: bool) -> dict[str, Any]:
    task_state = {"State": "dead" if status in ("failed", "complete") else "running", "Failed": status == "failed"}
    update = {name: allocation[name] for name in ("ID", "NodeID", "JobID", "Namespace")}
    update.update(ClientStatus=status, TaskStates={task["Name"]: task_state for task in group_of(allocation)["Tasks"]})
    if reports_health and (allocation.get("DeploymentID") or allocation["Job"]["Type"] == "service"):
        update["DeploymentStatus"] = {"Healthy": True}
    return update


def services_of(allocation: dict[str, Any], datacenter: str) -> list[dict[str, Any]]:
    group = group_of(allocation)
    owners = [("group-" + group["Name"], group), *((task["Name"], task) for task in group["Tasks"])]
    ports = {port["Label"]: port for port in allocation["AllocatedResources"]["Shared"]["Ports"] or []}
    is_canary = (allocation.get("DeploymentStatus") or {}).get("Canary")
    return [
        {
            "ID": f"_nomad-task-{allocation['ID']}-{owner_name}-{service['Name']}-{service['PortLabel']}",
            "ServiceName": service["Name"],
            "Namespace": allocation["Namespace"],
            "NodeID": allocation["NodeID"],
            "Datacenter": datacenter,
            "JobID": allocation["JobID"],
            "AllocID": allocation["ID"],
            "Tags": (service["CanaryTags"] if is_canary else None) or service["Tags"] or [],
            "Address": service["Address"] or ports.get(service["PortLabel"], {}).get("HostIP", ""),
            "Port": ports.get(service["PortLabel"], {}).get("Value", 0),
        }
        for owner_name, owner in owners
        for service in owner["Services"] or []
        if service["Provider"] == "nomad"
    ]


class NodeAgents:
    """Each thread has its own connection, because the server holds each report on allocations for 50 ms."""

    def __init__(self, rpc_port: int, sends_heartbeats: bool = False) -> None:
        self._rpc_port = rpc_port
        self._connections: dict[int, RpcConnection] = {}
        # A heartbeat must not overtake a step, or it would make a node ready again.
        self._lock: contextlib.AbstractContextManager[Any] = threading.RLock() if sends_heartbeats else contextlib.nullcontext()
        self._nodes: dict[str, dict[str, Any]] = {}
        self._ready_nodes: set[str] = set()
        self._started_allocations: set[str] = set()
        self._closed = threading.Event()
        if sends_heartbeats:
            threading.Thread(target=self._send_heartbeats, daemon=True).start()

    def close(self) -> None:
        with self._lock:
            self._closed.set()
            self._ready_nodes.clear()
            for connection in self._connections.values():
                connection.close()

    def register(self, node: dict[str, Any]) -> None:
        node = {"SecretID": secret_of(node["ID"]), **node}
        with self._lock:
            self._nodes[node["ID"]] = node
            self._connection().call("Node.Register", Node=node, CreateNodePool=True)

    def report_status(self, node_id: str, status: str) -> None:
        with self._lock:
            self._call_as(node_id, "Node.UpdateStatus", NodeID=node_id, Status=status)
            if status == "ready":
                self._ready_nodes.add(node_id)
            else:
                self._ready_nodes.discard(node_id)

    def report_events(self, node_id: str, events: list[dict[str, Any]]) -> None:
        now = datetime.datetime.now(datetime.timezone.utc).isoformat()
        self._call_as(node_id, "Node.EmitEvents", NodeEvents={node_id: [{"Timestamp": now, **event} for event in events]})

    def expire(self, node_id: str) -> None:
        """Stops the node's heartbeats, and waits until the server has noticed."""
        with self._lock:
            self._ready_nodes.discard(node_id)
        end = time.monotonic() + EXPIRY_SECONDS
        while self._call_as(node_id, "Node.GetNode", NodeID=node_id)["Node"]["Status"] == "ready":
            if time.monotonic() > end:
                raise TimeoutError(f"Node {node_id} is still ready. The step 'expire' needs \"beats\": true in \"server\".")
            time.sleep(0.1)

    def act(self, node_id: str, action: dict[str, str]) -> None:
        updates = []
        assigned = self._call_as(node_id, "Node.GetClientAllocs", NodeID=node_id, SecretID=self._node(node_id)["SecretID"])
        for allocation_id in assigned["Allocs"] or {}:
            allocation = self._call_as(node_id, "Alloc.GetAlloc", AllocID=allocation_id)["Alloc"]
            status = next_client_status(allocation, action)
            if status == "running":
                self._register_services(allocation)
            if status:
                updates.append(update_of(allocation, status, reports_health=action["Step"] == "run"))
        if updates:
            self.report_allocations(node_id, updates)

    def report_allocations(self, node_id: str, updates: list[dict[str, Any]]) -> None:
        self._call_as(node_id, "Node.UpdateAlloc", Alloc=updates)

    def _register_services(self, allocation: dict[str, Any]) -> None:
        """An agent registers the services of an allocation once, before it reports the allocation as running."""
        services = services_of(allocation, self._node(allocation["NodeID"])["Datacenter"])
        if services and allocation["ID"] not in self._started_allocations:
            self._call_as(allocation["NodeID"], "ServiceRegistration.Upsert", Services=services)
        self._started_allocations.add(allocation["ID"])

    def _send_heartbeats(self) -> None:
        while not self._closed.wait(HEARTBEAT_SECONDS):
            with self._lock:
                for node_id in sorted(self._ready_nodes):
                    self.report_status(node_id, "ready")

    def _node(self, node_id: str) -> dict[str, Any]:
        if node_id not in self._nodes:
            raise ValueError(f"No step has registered the node {node_id}.")
        return self._nodes[node_id]

    def _call_as(self, node_id: str, method: str, **body: Any) -> Any:
        return self._connection().call(method, AuthToken=self._node(node_id)["SecretID"], **body)

    def _connection(self) -> RpcConnection:
        thread = threading.get_ident()
        if thread not in self._connections:
            self._connections[thread] = RpcConnection(self._rpc_port)
        return self._connections[thread]
