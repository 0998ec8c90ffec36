"""Turns traits into requests. Only disks fill a node, affinities rank all nodes, and priorities order the jobs, so little is random."""

import itertools

from chance import Json
from node_traits import node_of
from random_histories import AMPLE_ROOM

SECOND = 10**9
DAY = 86400 * SECOND
DISK_MB = 1000
DEADLINES = {"long": DAY, "none": 0, "force": -1, "passed": 1000}
RESCHEDULES: dict[str, Json] = {
    "soon": {"Unlimited": True, "Attempts": 0, "Delay": 5 * SECOND},
    "late": {"Unlimited": True, "Attempts": 0, "Delay": DAY},
    "once": {"Unlimited": False, "Attempts": 1, "Delay": 5 * SECOND},
    "never": {"Unlimited": False, "Attempts": 0, "Delay": 5 * SECOND},
}
# Each node's number is in another selection of these sets, so each node gets another sum of the weights.
LIKED_NUMBERS = ("1234", "1256", "1357")
WEIGHTS = list(itertools.permutations([53, 29, 13]))


def node_body(prefix: str, name: str, traits: Json, node_id: str, version: str) -> Json:
    sizes = {"disk": DISK_MB * traits.get("room", AMPLE_ROOM), "cores": 1, "mhz": 10**6, "memory": 10**7}
    return node_of(name, {"pool": prefix + traits.get("pool", "a"), "meta.rack": traits.get("rack", "r1"), **sizes}, node_id, version)


def drain_body(traits: Json) -> Json:
    spec = {"Deadline": DEADLINES[traits.get("deadline", "long")], "IgnoreSystemJobs": "ignore" in traits}
    return {"DrainSpec": spec, "Meta": {traits["meta"]: "x"} if "meta" in traits else None}


def job_body(prefix: str, name: str, traits: Json) -> Json:
    job = {
        "ID": prefix + name,
        "Type": traits["type"],
        "NodePool": prefix + traits.get("pool", "a"),
        "Priority": 55 - int(name[1:]),
        # Another note is an update in place.
        "Constraints": [{"LTarget": "${meta.rack}", "Operand": "!=", "RTarget": f"note {traits.get('note', 0)}"}],
        "TaskGroups": [{"Name": "gh"[index], "Count": count, **group_of(traits)} for index, count in enumerate(traits.get("counts", [1]))],
    }
    if "rack" in traits:
        job["Constraints"].append({"LTarget": "${meta.rack}", "Operand": "=", "RTarget": traits["rack"]})
    if "counts" in traits:
        job["Affinities"] = [
            {"LTarget": "${node.unique.name}", "Operand": "regexp", "RTarget": f"[{numbers}]$", "Weight": weight}
            for numbers, weight in zip(LIKED_NUMBERS, WEIGHTS[traits.get("likes", 0)], strict=True)
        ]
    return {"Job": job}


def group_of(traits: Json) -> Json:
    task = {"Name": "t", "Driver": "docker", "Config": {"image": f"v{traits.get('image', 0)}"}, "Resources": {"CPU": 1, "MemoryMB": 10}}
    group: Json = {"Tasks": [task], "EphemeralDisk": {"SizeMB": DISK_MB, "Sticky": "sticky" in traits}}
    if "counts" in traits:
        group["ReschedulePolicy"] = {"DelayFunction": "constant", "Interval": DAY, **RESCHEDULES[traits.get("reschedule", "soon")]}
    if "distinct" in traits:
        group["Constraints"] = [{"Operand": "distinct_hosts", "RTarget": "true"}]
    if traits["type"] == "service":
        group["Migrate"] = {"MaxParallel": traits.get("migrate", 1)}
        group["Update"] = {
            "MaxParallel": traits.get("parallel", 1),
            "Canary": traits.get("canary", 0),
            "AutoRevert": "revert" in traits,
            "AutoPromote": "canary" in traits and "promotes" in traits,
            "ProgressDeadline": DAY,
        }
    elif traits["type"] == "system":
        # A rolling update would choose random nodes.
        group["Update"] = {"MaxParallel": 10, "ProgressDeadline": DAY}
    return group
