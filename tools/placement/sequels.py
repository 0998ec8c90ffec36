"""Draws what follows the first job of a trial: other jobs on the same nodes, which can evict it, or a new version."""

import copy
from random import Random

from chance import Json, some, without_empty
from random_jobs import (
    NODE_RULES,
    RANKED_TYPES,
    VALUE_RULES,
    random_affinity,
    random_network,
    random_resources,
    random_rule,
)
from trials import counts_values, random_trial

PREEMPTING_SCHEDULERS = ("SystemSchedulerEnabled", "SysBatchSchedulerEnabled", "ServiceSchedulerEnabled", "BatchSchedulerEnabled")
DEFAULT_PRIORITY = 50
DISTINCT_HOSTS = {"Operand": "distinct_hosts", "RTarget": "true"}
COUNTS = [1, 2, 3, 5, 8, 12]
# It favours no node, but makes a real server score all of them.
NEUTRAL_AFFINITY = {"LTarget": "${attr.kernel.name}", "Operand": "=", "RTarget": "linux", "Weight": 50}


def random_sequel(seed: int) -> Json:
    """Has the nodes of the seed's trial, and the first group of its job."""
    trial = random_trial(seed)
    random = Random(f"sequel {seed}")
    job = loosened(trial["job"])
    sequel = {"nodes": trial["nodes"], "job": job, "scheduler": trial.get("scheduler", {})}
    if random.random() < 0.45 and (job["Type"] == "service" or not counts_values(job)):
        return sequel | {"changes": random_changes(random, job)}
    if random.random() < 0.75:
        sequel["scheduler"]["PreemptionConfig"] = {name: random.random() < 0.9 for name in PREEMPTING_SCHEDULERS}
    # Only the last job can evict, so no eviction causes another.
    priorities = random.choice([[50], [59], [60], [90], [50, 90], [50, 90], [45, 90], [45, 55]])
    return sequel | {"rivals": [random_rival(random, job, priority) for priority in priorities]}


def loosened(job: Json) -> Json:
    """Most random jobs match no node, and then nothing that follows would meet them."""
    job = copy.deepcopy(job)
    job.pop("Datacenters", None)
    group = job["TaskGroups"][0]
    for owner in (job, group, *group["Tasks"]):
        if distinct := [rule for rule in owner.pop("Constraints", []) if rule["Operand"].startswith("distinct_")]:
            owner["Constraints"] = distinct
    return job | {"NodePool": "all", "TaskGroups": [group]}


def random_rival(random: Random, job: Json, priority: int) -> Json:
    kind = random.choice(["service", "service", "batch", "system", "system", "sysbatch"])
    task: Json = {"Name": "main", "Driver": "docker", "Resources": random_resources(random)}
    group = {"Name": "a", "Count": random.choice(COUNTS) if kind in RANKED_TYPES else 1, "Tasks": [task]}
    task["Resources"] |= some(random, {"MemoryMB": (0.4, [1500, 3000])})
    # It often wants the ports, the disk or the devices of the first job.
    first = job["TaskGroups"][0]
    group |= {name: first[name] for name in ("Networks", "EphemeralDisk") if name in first and random.random() < 0.7}
    if random.random() < 0.7:
        task["Resources"] |= without_empty(Devices=first["Tasks"][0]["Resources"].get("Devices"))
    return {"Type": kind, "Priority": priority, "NodePool": "all", "TaskGroups": [group]}


def random_changes(random: Random, job: Json) -> Json:
    """Draws new values for members of the job, of its group and of its main task."""
    changes = {
        "of job": some(random, {"Datacenters": (0.12, [["dc1"], ["dc2", "eu-*"]]), "NodePool": (0.08, ["default", "gpu"])}),
        "of group": some(random, {
            "Constraints": (0.25, [[random_rule(random, NODE_RULES)], [DISTINCT_HOSTS]]),
            "Networks": (0.15, [[random_network(random)]]),
        }),
        "of task": some(random, {"Resources": (0.35, [random_resources(random)]), "Env": (0.3, [{"VERSION": "2"}])}),
    }
    if job["Type"] in RANKED_TYPES:
        changes["of group"] |= some(random, {"Count": (0.4, COUNTS), "Affinities": (0.15, [[random_affinity(random, VALUE_RULES)]])})
    if job["Type"] == "service":
        # No client reports health, so a deployment ends with its first step.
        changes["of group"] |= some(random, {"Update": (0.5, [{"MaxParallel": 1}, {"MaxParallel": 3}, {"MaxParallel": 1, "Canary": 2}])})
    return without_empty(**changes)


def predictable(job: Json, job_id: str) -> Json:
    """Forces the node of each allocation, and prevents a deployment, which would add evaluations at times of its own."""
    job = {"ID": job_id, **copy.deepcopy(job)}
    if job["Type"] in RANKED_TYPES:
        job.setdefault("Affinities", [NEUTRAL_AFFINITY])
        if job.get("Priority", DEFAULT_PRIORITY) > DEFAULT_PRIORITY:
            # A real server evicts too little on a node that has already got an allocation, and then rejects its own plan.
            job["Constraints"] = [DISTINCT_HOSTS]
    if job["Type"] in ("service", "system"):
        job["TaskGroups"][0]["Update"] = {"MaxParallel": 0}
    return job


def new_version(job: Json, changes: Json) -> Json:
    job = copy.deepcopy(job) | changes.get("of job", {})
    group = job["TaskGroups"][0]
    group.update(changes.get("of group", {}))
    group["Tasks"][0].update(changes.get("of task", {}))
    if job["Type"] == "system":
        # A limit below the number of nodes would select random ones. Nomad 1.11 takes 0 for 1.
        group["Update"] = {"MaxParallel": 100}
    elif job["Type"] == "service" and counts_values(job):
        group["Update"] = {"MaxParallel": 1}
    elif "Canary" in group.get("Update", {}):
        # Nomad 1.11 places those beyond the count later.
        group["Update"] = group["Update"] | {"Canary": min(group["Update"]["Canary"], group["Count"])}
    return job
