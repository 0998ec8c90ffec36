"""Makes the trial of a seed. A trial is plain JSON, so that it can be shrunk and printed."""

import copy
from random import Random

from chance import Json, some, without_empty
from node_traits import random_metadata, random_nodes
from random_jobs import random_job


def random_trial(seed: int) -> Json:
    # Ten trials share their nodes, which saves registrations.
    nodes = random_nodes(Random(f"cluster {seed // 10}"))
    random = Random(seed)
    job = random_job(random)
    event = random_event(random, list(nodes), job)
    return without_empty(
        nodes=nodes,
        job=job,
        event=event if random.random() < 0.3 else None,
        scheduler=some(random, {"SchedulerAlgorithm": (0.2, ["spread"]), "MemoryOversubscriptionEnabled": (0.3, [True])}),
    )


def random_event(random: Random, node_names: list[str], job: Json) -> Json:
    metadata = random_metadata(random)
    does = random.choice(["purge" if counts_values(job) else "drain", "purge", "eligible", "join", "meta"])
    return without_empty(node=random.choice(node_names), does=does, traits=metadata if does == "meta" else None)


def counts_values(job: Json) -> bool:
    """A real server miscounts the allocations for each value of a property when it replaces several at once, partly at random."""
    return "Spreads" in str(job) or "distinct_property" in str(job)


def job_of(trial: Json, job_id: str) -> Json:
    """Adds what keeps chance out of the result. It is not part of the trial, so shrinking cannot remove it."""
    job: Json = {"ID": job_id, **copy.deepcopy(trial["job"])}
    groups = job["TaskGroups"]
    if len(groups) > 1:
        for group, operator in zip(groups, ("=", "!="), strict=True):
            # Groups are placed in a random order, so they must not compete for a node.
            group.setdefault("Constraints", []).append({"LTarget": "${node.datacenter}", "Operand": operator, "RTarget": "dc1"})
            # Otherwise, a real server requires the network of the group that it placed before.
            group.setdefault("Networks", [{"Mode": "host"}])
    if "event" in trial and job["Type"] in ("service", "system"):
        for group in groups:
            # A deployment would add evaluations at times of its own.
            group["Update"] = {"MaxParallel": 0}
    return job
