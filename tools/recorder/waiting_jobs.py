"""Records which changes of a real node wake a job that waits for its driver, and what a reboot without that driver does to tasks.

The node "full" has no memory left, and the Docker of the node "sick" fails and recovers. Both are agents beside a separate server,
because a server that starts again evaluates its blocked jobs anew.
"""

import contextlib
import json
import pathlib
import time
from collections.abc import Callable, Iterator
from typing import Any

from conversation import wait_until
from fake_docker import FakeDocker
from raw_http import Request, send
from real_server import RealServer, new_server

CHECK_SECONDS = 45
# A client reports a new allocation as healthy after 10 seconds.
SETTLE_SECONDS = 15
MEMORY_MB = 2048


def job_of(name: str, kind: str, memory_mb: int = 32) -> dict[str, Any]:
    task = {"Name": "t", "Driver": "docker", "Config": {"image": "web:1"}, "Resources": {"CPU": 50, "MemoryMB": memory_mb}}
    # Without a deployment, nothing is written later.
    group = {"Name": "g", "Update": {"MaxParallel": 0}, "Tasks": [task]}
    return {"ID": name, "Type": kind, "Datacenters": ["dc1"], "TaskGroups": [group]}


def docker_plugin(folder: pathlib.Path) -> list[Any]:
    return [{"docker": [{"config": [{"endpoint": f"unix://{folder}/docker.sock"}]}]}]


def remove_jobs(server_port: int, client: RealServer) -> None:
    """The agent has mounted folders and started processes for the allocations, which would outlast it."""
    for job in json.loads(send(server_port, Request("GET", "/v1/jobs")).body):
        send(server_port, Request("DELETE", f"/v1/job/{job['ID']}"))

    def collect() -> bool:
        send(server_port, Request("PUT", "/v1/system/gc"))
        send(client.port, Request("GET", "/v1/client/gc"))
        return not any((client.folder / "data" / "alloc").iterdir())

    wait_until(collect, CHECK_SECONDS)


class Machine:
    """A client agent with its own Docker."""

    def __init__(self, folder: pathlib.Path, server: RealServer) -> None:
        folder.mkdir()
        self.name = folder.name
        self.docker = FakeDocker(folder / "docker.sock")
        self.docker.is_healthy = True
        client = {
            "enabled": True,
            "servers": [f"127.0.0.1:{server.rpc_port}"],
            "memory_total_mb": MEMORY_MB,
            "options": {"driver.allowlist": "docker"},
        }
        configuration = {"name": self.name, "server": {"enabled": False}, "client": client, "plugin": docker_plugin(folder)}
        self.agent = RealServer(folder, configuration)
        self._process = self.agent.start()

    def stop(self) -> None:
        self._process.kill()
        self._process.wait()

    def restart(self, is_reboot: bool) -> None:
        self.stop()
        if is_reboot:
            self.docker.lose_containers()
        self._process = self.agent.start()


class Cluster:
    """Each public method is a step, and adds its result to `steps`."""

    def __init__(self, server: RealServer, folder: pathlib.Path, cleanup: contextlib.ExitStack) -> None:
        self.steps: list[dict[str, Any]] = []
        self._server = server
        self._folder = folder
        self._cleanup = cleanup

    def add(self, name: str) -> Machine:
        machine = Machine(self._folder / name, self._server)
        self._cleanup.callback(machine.stop)
        self._cleanup.callback(remove_jobs, self._server.port, machine.agent)
        self._wait(f"{name} is ready", lambda: any(one["Name"] == name and one["Status"] == "ready" for one in self._get("/v1/nodes")))
        self._note({"do": "add", "node": name, "MemoryMB": MEMORY_MB})
        return machine

    def run(self, job: dict[str, Any]) -> None:
        self._put("/v1/jobs", {"Job": job})
        self._note({"do": "run", "job": job})

    def set_docker(self, machine: Machine, is_healthy: bool) -> None:
        with self._change(machine, {"do": "driver", "Healthy": is_healthy}):
            machine.docker.is_healthy = is_healthy
            self._wait("the driver has changed", lambda: self._node(machine)["Drivers"]["docker"]["Healthy"] == is_healthy)

    def set_eligibility(self, machine: Machine, eligibility: str) -> None:
        with self._change(machine, {"do": "eligibility", "Eligibility": eligibility}):
            self._put(f"/v1/node/{self._node(machine)['ID']}/eligibility", {"Eligibility": eligibility})

    def restart(self, machine: Machine, is_reboot: bool) -> None:
        with self._change(machine, {"do": "reboot" if is_reboot else "restart"}):
            before = self._node(machine)["Drivers"]
            machine.restart(is_reboot)
            self._wait("the agent has registered", lambda: self._node(machine)["Drivers"] != before)

    @contextlib.contextmanager
    def _change(self, machine: Machine, step: dict[str, Any]) -> Iterator[None]:
        before = self._node(machine)["ComputedClass"]
        yield
        self._note({**step, "node": machine.name})
        self.steps[-1]["HasNewClass"] = self._node(machine)["ComputedClass"] != before

    def _note(self, step: dict[str, Any]) -> None:
        time.sleep(SETTLE_SECONDS)
        allocations = self._get("/v1/allocations")
        result = {
            "Blocked": sorted(one["JobID"] for one in self._get("/v1/evaluations") if one["Status"] == "blocked"),
            "Allocations": sorted(f"{one['JobID']} {one['NodeName']} {one['ClientStatus']}" for one in allocations),
            "FailedTasks": {one["JobID"]: task_of(one) for one in allocations if one["ClientStatus"] == "failed"},
        }
        self.steps.append({**step, "result": result})

    def _node(self, machine: Machine) -> Any:
        [key] = [one["ID"] for one in self._get("/v1/nodes") if one["Name"] == machine.name]
        return self._get(f"/v1/node/{key}")

    def _wait(self, what: str, condition: Callable[[], bool]) -> None:
        if not wait_until(condition, 2 * CHECK_SECONDS):
            raise TimeoutError(f"The recorder has waited in vain until {what}.")

    def _get(self, path: str) -> Any:
        return json.loads(send(self._server.port, Request("GET", path)).body)

    def _put(self, path: str, body: object) -> None:
        send(self._server.port, Request("PUT", path, body=json.dumps(body)))


def task_of(allocation: dict[str, Any]) -> dict[str, Any]:
    """Returns the state of the only task, with the values that its events have had since its start."""
    task = allocation["TaskStates"]["t"]
    start = [event["Type"] for event in task["Events"]].index("Started")
    events = [{key: value for key, value in event.items() if value and key != "Time"} for event in task["Events"][start + 1:]]
    return {"State": task["State"], "Failed": task["Failed"], "Restarts": task["Restarts"], "Events": events}


def record_waiting_jobs(folder: pathlib.Path) -> list[dict[str, Any]]:
    with new_server({"server": {"num_schedulers": 1}}) as server, contextlib.ExitStack() as cleanup:
        cluster = Cluster(server, folder, cleanup)
        cluster.add("full")
        cluster.run(job_of("big", "service", 1700))
        sick = cluster.add("sick")

        for name, is_reboot in ("web", True), ("api", False):
            cluster.set_docker(sick, is_healthy=False)
            cluster.run(job_of(name, "service", 400))
            cluster.set_docker(sick, is_healthy=True)
            cluster.restart(sick, is_reboot)

        # The evaluation of this job never sees the node.
        cluster.set_docker(sick, is_healthy=False)
        cluster.set_eligibility(sick, "ineligible")
        cluster.run(job_of("cache", "service", 400))
        cluster.set_docker(sick, is_healthy=True)
        cluster.set_eligibility(sick, "eligible")

        cluster.run(job_of("logs", "system"))
        cluster.set_docker(sick, is_healthy=False)
        cluster.restart(sick, is_reboot=True)
        return cluster.steps
