#!/usr/bin/env python3
"""Measures the same work on a real Nomad and on NomadNodes, in turns, and prints a Markdown table.

README.md has the method.
"""

import argparse
import concurrent.futures
import contextlib
import json
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools" / "common"))
from node_agents import NodeAgents
from raw_http import Request, send
from real_server import RealServer, free_ports, require_real_nomad

EACH_NODE = 'local n = 0; request = function() n = n % #ids + 1; return wrk.format("GET", "/v1/node/" .. ids[n]) end'
EACH_POOL = """local n = 0; request = function() n = n + 1
  return wrk.format("PUT", "/v1/node/pools", nil, string.format('{"Name": "p%d", "Description": "%d-%d"}', n % 1000, os.time(), n)) end"""
# The label, the connections, the path, and wrk's script.
LOADS = [
    ("list", 4, "/v1/nodes", ""),
    ("list with gzip, as Go clients request it", 4, "/v1/nodes", 'wrk.headers["Accept-Encoding"] = "gzip"'),
    ("list with `resources` and `os`", 4, "/v1/nodes?resources=true&os=true", ""),
    ("each node in turn", 32, "/", EACH_NODE),
    ("a page of 100", 8, "/v1/nodes?per_page=100&next_token=80", ""),
    ("the same filter by name", 4, "/v1/nodes?filter=Name==%22node-77%22", ""),
    ("nodes of a pool (a quarter of all)", 4, "/v1/node/pool/gpu/nodes", ""),
    ("durable writes", 1, "/", EACH_POOL),
    ("durable writes", 64, "/", EACH_POOL),
]


def make_node(number: int) -> dict[str, Any]:
    address = f"127.1.{number >> 8 & 255}.{number & 255}"
    return {
        "ID": str(uuid.uuid5(uuid.NAMESPACE_URL, f"node-{number}")), "Name": f"node-{number}", "HTTPAddr": f"{address}:4646",
        "Datacenter": f"dc{number % 4 + 1}", "NodePool": ("default", "gpu", "edge", "batch")[number // 4 % 4],
        "NodeClass": "linux-64bit", "Meta": {"rack": f"r{number % 50}"},
        "Attributes": {"kernel.name": "linux", "arch": "x86", "cpu.arch": "amd64", "driver.docker": "1", "driver.mock_driver": "1",
                       "nomad.version": "2.0.6", "os.name": "ubuntu", "os.version": "24.04",
                       "unique.hostname": f"node-{number}", "unique.network.ip-address": address},
        "NodeResources": {"Cpu": {"CpuShares": 4000, "TotalCpuCores": 4, "ReservableCpuCores": [0, 1, 2, 3]},
                          "Memory": {"MemoryMB": 8192}, "Disk": {"DiskMB": 100000}, "MinDynamicPort": 20000, "MaxDynamicPort": 32000,
                          "Networks": [{"Mode": "host", "Device": "eth0", "CIDR": f"{address}/32", "IP": address, "MBits": 1000}]},
        "ReservedResources": {"Cpu": {"CpuShares": 100}, "Memory": {"MemoryMB": 256}, "Disk": {"DiskMB": 1024},
                              "Networks": {"ReservedHostPorts": "22"}},
        "Drivers": {name: {"Attributes": {f"driver.{name}": "true"}, "Detected": True, "Healthy": True, "HealthDescription": "Healthy"}
                    for name in ("docker", "mock_driver")},
    }


class Server:
    """A process that has responded to a read."""

    def __init__(self, port: int, process: "subprocess.Popen[bytes]", start_seconds: float) -> None:
        self.port = port
        self.process = process
        self.start_seconds = start_seconds

    def megabytes(self) -> float:
        return int(re.findall(r"VmRSS:\s+(\d+)", pathlib.Path(f"/proc/{self.process.pid}/status").read_text())[0]) / 1024

    def rate(self, path: str, options: list[str]) -> float:
        output = subprocess.check_output(["wrk", "-t1", "--timeout", "20s", *options, f"http://127.0.0.1:{self.port}{path}"], text=True)
        if "Non-2xx" in output or "Socket errors" in output:
            raise RuntimeError(output)
        return float(re.findall(r"Requests/sec:\s+([\d.]+)", output)[0])


def responds(port: int, path: str) -> bool:
    try:
        return send(port, Request("GET", path)).status == 200
    except OSError:
        return False


@contextlib.contextmanager
def running(port: int, start: Callable[[], "subprocess.Popen[bytes]"], path: str) -> Iterator[Server]:
    since = time.monotonic()
    with start() as process:
        try:
            while not responds(port, path):
                if process.poll() is not None or time.monotonic() - since > 120:
                    raise RuntimeError(f"{process.args!r} did not start.")
                time.sleep(0.01)
            yield Server(port, process, time.monotonic() - since)
        finally:
            process.terminate()


def register(nomad: RealServer, port: int, nodes: list[dict[str, Any]]) -> None:
    def by_rpc(part: list[dict[str, Any]]) -> None:
        with contextlib.closing(NodeAgents(nomad.rpc_port)) as agents:
            for node in part:
                agents.register(node)
                agents.report_status(node["ID"], "ready")

    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        list(pool.map(by_rpc, [nodes[first::16] for first in range(16)]))
    response = send(port, Request("PUT", "/_emulator/nodes", body=json.dumps([{**node, "Status": "ready"} for node in nodes])))
    if response.status != 200:
        raise RuntimeError(response.body)


def rounded(value: float) -> str:
    """Keeps at most three significant digits, because two runs differ by more than that."""
    return f"{value:.1f}" if round(value, 1) < 100 else f"{float(f'{value:.3g}'):,.0f}"


def print_row(work: str, unit: str, real: float, ours: float) -> None:
    ratio = ours / real if unit == "/s" else real / ours
    print(f"| {work} | {rounded(real)}{unit} | {rounded(ours)}{unit} | {rounded(ratio)} |", flush=True)


def measure(program: str, folder: pathlib.Path, node_count: int, seconds: int, rounds: int) -> None:
    nodes = [make_node(number) for number in range(node_count)]
    nomad = RealServer(folder, {"log_level": "error"})
    [our_port] = free_ports(1)

    def start_ours() -> "subprocess.Popen[bytes]":
        command = [program, f"--Http:Port={our_port}", "--Seed=empty", f"--Data:Directory={folder / 'ours'}"]
        return subprocess.Popen(command, stdout=subprocess.DEVNULL)

    starts: dict[int, Callable[[], subprocess.Popen[bytes]]] = {nomad.port: nomad.start, our_port: start_ours}
    with contextlib.ExitStack() as stack:
        servers = [stack.enter_context(running(port, start, "/v1/nodes")) for port, start in starts.items()]
        print_row("start with a new data directory", " ms", *(server.start_seconds * 1000 for server in servers))
        nomad.wait_until_ready(servers[0].process)
        register(nomad, our_port, nodes)
        for label, connections, path, script in LOADS:
            (folder / "load.lua").write_text("ids = {" + ",".join(json.dumps(node["ID"]) for node in nodes) + "}\n" + script)
            options = [f"-c{connections}", f"-d{seconds}s", "-s", str(folder / "load.lua")]
            rates = [[server.rate(path, options) for server in servers] for _ in range(rounds)]
            work = f"{label}, {connections} {'connection' if connections == 1 else 'connections'}"
            print_row(work, "/s", *map(statistics.median, zip(*rates)))
        print_row("resident memory after all this", " MB", *(server.megabytes() for server in servers))
    restarts = []
    for port, start in starts.items():
        with running(port, start, f"/v1/node/{nodes[-1]['ID']}") as server:
            restarts.append(server.start_seconds * 1000)
    print_row("start with all this stored", " ms", *restarts)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the published nomadnodes")
    parser.add_argument("--short", action="store_true", help="one small round of each, which only shows that the script works")
    options = parser.parse_args()
    print(f"| work | Nomad {require_real_nomad()} | NomadNodes | times better |\n|---|---|---|---|")
    with tempfile.TemporaryDirectory() as folder:
        node_count, seconds, rounds = (100, 1, 1) if options.short else (5000, 3, 3)
        measure(options.program, pathlib.Path(folder), node_count, seconds, rounds)


if __name__ == "__main__":
    main()
