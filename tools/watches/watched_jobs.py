"""The jobs of the cluster. Constraints and affinities leave no choice of a node, and no deadline passes."""

from typing import Any

from chance import Json
from sample_objects import small_job

DAY = 86400 * 10**9


def job(name: str, nodes: str = "n1", count: int = 1, group: Json | None = None, image: str = "a", **members: Any) -> Json:
    constraint = {"LTarget": "${node.unique.name}", "Operand": "set_contains_any", "RTarget": nodes}
    group = {"Count": count, "Constraints": [constraint], **(group or {})}
    job_type = members.get("Type", "service")
    if job_type in ("service", "batch"):
        group.setdefault("ReschedulePolicy", {"Unlimited": True, "Attempts": 0, "Delay": DAY, "DelayFunction": "constant"})
    if job_type == "service":
        group["Update"] = {"MaxParallel": 9, "ProgressDeadline": DAY, **group.get("Update", {})}
    return small_job(name, group, {"Config": {"image": image}}, **members)


def served(name: str, nodes: str = "n1", count: int = 1, group: Json | None = None, **members: Any) -> Json:
    """It has two services and a scaling policy."""
    services = [{"Name": service, "Provider": "nomad", "Tags": [name]} for service in ("api", name + "-admin")]
    return job(name, nodes, count, {"Services": services, "Scaling": {"Min": 0, "Max": 9, "Enabled": True}, **(group or {})}, **members)


def web(image: str = "a", group: Json | None = None) -> Json:
    return served("web", "n1", 2, group, image=image)


def movable(**group: Any) -> Json:
    """It prefers n2, and can move to n1."""
    affinity = {"LTarget": "${node.unique.name}", "Operand": "=", "RTarget": "n2", "Weight": 100}
    return served("web-a", "n1,n2", 1, group, Affinities=[affinity])
