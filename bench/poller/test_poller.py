"""The test that NomadNodes.Benchmarks measures in Python."""

import contextlib
import os
import time
from urllib.request import urlopen

from pytest_nomadnodes import Cluster


def poll(address: str) -> None:
    while True:
        with contextlib.suppress(OSError), urlopen(f"{address}/v1/nodes") as response:
            response.read()
        time.sleep(30)


def test_poller(nomad: Cluster) -> None:
    nomad.add_nodes("a", "b", "c")
    # This counter does not follow the cluster's clock.
    start = time.perf_counter()
    nomad.start(lambda: poll(nomad.address))
    nomad.run_for(int(os.environ["POLLER_SECONDS"]))
    print(f"The service has run for {(time.perf_counter() - start) * 1000:.0f} ms.")
