"""A write, and short ways to describe the usual ones."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from chance import Json
from pipelining import Reply
from watched_cluster import SCHEDULED, WatchedCluster

# The name of the step that changes nothing.
NOTHING = "nothing"


@dataclass(frozen=True)
class Write:
    name: str
    does: Callable[[WatchedCluster], Reply | None]
    quiet_seconds: float = SCHEDULED
    # Chance decides the events of this topic in Nomad.
    random_topic: str = ""


def request(name: str, line: str, body: Json | None = None, quiet_seconds: float = SCHEDULED) -> Write:
    return Write(name, lambda cluster: cluster.send(line, body), quiet_seconds)


def registration(name: str, job: Json) -> Write:
    return Write(name, lambda cluster: cluster.register(job))


def client_step(name: str, node: str, step: str, quiet_seconds: float = SCHEDULED) -> Write:
    return Write(name, lambda cluster: cluster.act(node, step), quiet_seconds)


def end_of_work(name: str, node: str, job_id: str, status: str) -> Write:
    return Write(name, lambda cluster: cluster.end_work(node, job_id, status))


def node_status(name: str, node: str, status: str) -> Write:
    return Write(name, lambda cluster: cluster.server.agents.report_status(cluster.ids[node], status))


def deployment_action(name: str, action: str, **body: Any) -> Write:
    return request(name, f"PUT deployment/{action}/{{latest}}", {"DeploymentID": "{latest}", **body})
