#!/usr/bin/env python3
"""Records what a real agent and its server do when the health of a driver changes. RecordedDriverTests replays the file.

Docker is a fake on a Unix socket, and QEMU is a script that prints a version, so the machine must have no QEMU of its own.
An agent checks its drivers every 30 seconds, so the recording takes ten minutes. It needs Linux and root.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import pathlib
import sys
import tempfile
import time
from collections.abc import Callable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from conversation import EventStream, Watch, wait_until
from fake_docker import FakeDocker
from raw_http import Request, send
from real_server import new_server, require_real_nomad
from waiting_jobs import CHECK_SECONDS, SETTLE_SECONDS, docker_plugin, job_of, record_waiting_jobs, remove_jobs

WATCHED = ["/v1/nodes", "/v1/node/ID", "/v1/node/ID/allocations", "/v1/node/pool/default/nodes", "/v1/evaluations", "/v1/jobs"]


def drivers_of(node: dict[str, Any]) -> dict[str, Any]:
    return {name: {key: value for key, value in info.items() if key != "UpdateTime"} for name, info in node["Drivers"].items()}


class Recorder:
    def __init__(self, port: int) -> None:
        self._port = port
        if not wait_until(lambda: [node["Status"] for node in self._get("/v1/nodes")] == ["ready"], CHECK_SECONDS):
            raise TimeoutError("The node did not become ready.")
        self._node_id: str = self._get("/v1/nodes")[0]["ID"]

    def node(self) -> Any:
        return self._get(f"/v1/node/{self._node_id}")

    def run_jobs(self, *jobs: dict[str, Any]) -> dict[str, Any]:
        def register() -> None:
            for job in jobs:
                send(self._port, Request("PUT", "/v1/jobs", body=json.dumps({"Job": job})))

        return {"jobs": jobs, "result": self._observe(register)}

    def change_driver(self, name: str, cause: Callable[[], object]) -> dict[str, Any]:
        def change() -> None:
            before = self.node()["Drivers"][name]
            cause()
            if not wait_until(lambda: self.node()["Drivers"][name] != before, CHECK_SECONDS):
                raise TimeoutError(f"The driver {name} did not change.")

        return {"driver": name, "result": self._observe(change)}

    def _observe(self, act: Callable[[], None]) -> dict[str, Any]:
        before = self.node()
        index = int(send(self._port, Request("GET", "/v1/evaluations")).headers["X-Nomad-Index"])
        watches = {path: self._watch(path.replace("ID", self._node_id)) for path in WATCHED}
        stream = EventStream(self._port, Request("GET", "/v1/event/stream?topic=Node"), [])
        time.sleep(1)
        stream.take()
        act()
        time.sleep(SETTLE_SECONDS)
        node = self.node()
        streamed = [event["Type"] for line in json.loads(stream.take().body) for event in line["Events"]]
        return {
            "Drivers": drivers_of(node),
            "Attributes": {key: value for key, value in node["Attributes"].items() if key.startswith("driver.")},
            "HasNewClass": node["ComputedClass"] != before["ComputedClass"],
            "HasNewModifyIndex": node["ModifyIndex"] != before["ModifyIndex"],
            "Events": [[event["Subsystem"], event["Message"], event["Details"]] for event in node["Events"][len(before["Events"]):]],
            # The agent sends the node and its event at the same time, so their order varies. Reports on allocations come in any number.
            "Stream": sorted(kind for kind in streamed if kind.startswith("Node")),
            "Woken": [path for path, watch in watches.items() if watch.response],
            "Evaluations": sorted(
                f"{one['JobID']} {one['TriggeredBy']} {one['Status']}" for one in self._get("/v1/evaluations") if one["ModifyIndex"] > index
            ),
            "Allocations": sorted(f"{one['JobID']} {one['DesiredStatus']} {one['ClientStatus']}" for one in self._get("/v1/allocations")),
        }

    def _watch(self, path: str) -> Watch:
        index = send(self._port, Request("GET", path)).headers["X-Nomad-Index"]
        return Watch(self._port, Request("GET", f"{path}?index={index}&wait=100s"))

    def _get(self, path: str) -> Any:
        return json.loads(send(self._port, Request("GET", path)).body)


def record_one_agent(folder: pathlib.Path) -> dict[str, Any]:
    docker = FakeDocker(folder / "docker.sock")
    qemu = folder / "qemu-system-x86_64"
    os.environ["PATH"] = f"{folder}{os.pathsep}{os.environ['PATH']}"

    def set_docker(is_healthy: bool) -> None:
        docker.is_healthy = is_healthy

    def install_qemu(output: str) -> None:
        qemu.write_text(f"#!/bin/sh\necho {output}\n")
        qemu.chmod(0o755)

    configuration = {
        "server": {"num_schedulers": 1},
        "client": {"enabled": True, "options": {"driver.allowlist": "docker,qemu"}},
        "plugin": docker_plugin(folder),
    }
    with new_server(configuration) as server, contextlib.ExitStack() as cleanup:
        recorder = Recorder(server.port)
        cleanup.callback(remove_jobs, server.port, server)
        # The agent sends its node again a few seconds after its start.
        time.sleep(SETTLE_SECONDS)
        start = drivers_of(recorder.node())
        steps = [
            recorder.run_jobs(job_of("web", "service"), job_of("logs", "system")),
            recorder.change_driver("docker", lambda: set_docker(is_healthy=True)),
            recorder.change_driver("docker", lambda: set_docker(is_healthy=False)),
            recorder.run_jobs(job_of("api", "service"), job_of("metrics", "system")),
            recorder.change_driver("docker", lambda: set_docker(is_healthy=True)),
            recorder.change_driver("qemu", lambda: install_qemu("QEMU emulator version 10.0.2")),
            recorder.change_driver("qemu", qemu.unlink),
            recorder.change_driver("qemu", lambda: install_qemu("damaged")),
        ]
        return {"Drivers": start, "steps": steps}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("file", type=pathlib.Path, help="the recording, which is replaced")
    file = parser.parse_args().file
    version = require_real_nomad()
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor() as threads:
        waiting_jobs = threads.submit(record_waiting_jobs, pathlib.Path(folder))
        recording = {"version": version, **record_one_agent(pathlib.Path(folder)), "waiting_jobs": waiting_jobs.result()}
        file.write_text(json.dumps(recording, indent=1, sort_keys=True) + "\n", "utf-8", newline="\n")


if __name__ == "__main__":
    main()
