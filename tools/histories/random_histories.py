"""Makes the history of a seed: the traits of some nodes and jobs, and steps of operators and clients."""

from dataclasses import dataclass
from random import Random
from typing import Any

from chance import Json, some

# The name of an action, and its arguments.
Step = list[Any]
# How many allocations fit on a node that never fills.
AMPLE_ROOM = 40
MAX_NODES = 7


@dataclass
class History:
    nodes: dict[str, Json]
    jobs: dict[str, Json]
    steps: list[Step]

    def first(self, count: int) -> "History":
        return History(self.nodes, self.jobs, self.steps[:count])


class Grammar:
    def __init__(self, seed: int) -> None:
        self._random = random = Random(seed)
        self._has_two_pools = random.choice([False, False, True])
        self._is_tight = random.random() < 0.35
        self._nodes = {f"n{number + 1}": self._node() for number in range(random.randint(2, 5))}
        self._jobs = {f"j{number + 1}": self._job() for number in range(random.randint(1, 4))}
        # Rough guesses of the state, which make most steps meaningful.
        self._names = list(self._nodes)
        self._draining: list[str] = []
        self._ineligible: list[str] = []
        self._down: list[str] = []
        self._with_canaries: list[str] = []

    def history(self) -> History:
        random = self._random
        steps: list[Step] = [["start"]] if random.random() < 0.85 else []
        for _ in range(random.randint(6, 20)):
            steps.append(self._step(revision=len(steps) + 1))
            if random.random() < 0.45:
                steps += [["finish"], ["start"]]
        # A collection hits all histories on a server, which wait for each other. So it is near the end.
        if random.random() < 0.3:
            steps.insert(len(steps) - random.randint(0, 3), ["gc"])
        return History(self._nodes, self._jobs, steps)

    def _node(self) -> Json:
        room = self._random.choice([2, 3, 4, 6]) if self._is_tight else AMPLE_ROOM
        return {"room": room, **some(self._random, {"pool": (0.3 * self._has_two_pools, ["b"]), "rack": (0.2, ["r2"])})}

    def _job(self) -> Json:
        random = self._random
        kind = random.choice(["service"] * 6 + ["batch", "batch", "system", "system", "sysbatch"])
        job: Json = {"type": kind, **some(random, {"pool": (0.15 * self._has_two_pools, ["b"]), "rack": (0.15, ["r1"])})}
        if kind in ("service", "batch"):
            groups = 2 if kind == "service" and random.random() < 0.2 else 1
            job["counts"] = [random.choice([1, 1, 2, 2, 3, 4]) for _ in range(groups)]
            job |= some(random, {"likes": (0.7, [1, 2, 3, 4, 5]), "reschedule": (0.6, ["late", "late", "once", "never"])})
            job |= some(random, {"distinct": (0.12, [True])})
        if kind == "service":
            job |= some(random, {"migrate": (0.35, [2, 4]), "parallel": (0.4, [0, 2, 4])})
            job |= some(random, {"revert": (0.15, [True]), "sticky": (0.08, [True])})
            if job.get("parallel") != 0 and random.random() < 0.3:
                job |= {"canary": random.choice([1, min(job["counts"])]), **some(random, {"promotes": (0.3, [True])})}
        return job

    def _step(self, revision: int) -> Step:
        node = self._random.choice(self._names + self._draining)
        job = self._random.choice(list(self._jobs))
        reports: list[tuple[int, Step]] = [(4, ["start"]), (4, ["finish"]), (2, ["start", node]), (2, ["finish", node])]
        choices = self._cluster_steps(node) + self._job_steps(job, revision) + reports
        [step] = self._random.choices([step for _, step in choices], [weight for weight, _ in choices])
        follow(self._draining, step, begins=["drain"], ends=["cancel", "purge"])
        follow(self._ineligible, step, begins=["drain", "ineligible"], ends=["eligible", "purge"])
        follow(self._down, step, begins=["down"], ends=["up", "purge", "register"])
        follow(self._names, step, begins=["register"], ends=[])
        follow(self._with_canaries, step, begins=["update"] if "canary" in self._jobs[job] else [], ends=["promote"])
        return step

    def _cluster_steps(self, node: str) -> list[tuple[int, Step]]:
        random = self._random
        drain = {"deadline": random.choice(["long"] * 4 + ["none", "force", "force", "passed"])}
        drain |= some(random, {"ignore": (0.25, [True]), "meta": (0.2, ["one", "two"])})
        return [
            (16, ["drain", node, drain]),
            (3, ["ineligible", node]),
            (2, ["evaluate", node]),
            (2, ["purge", node]),
            (5, ["down", node]),
            *((4, ["cancel", name, random.random() < 0.6]) for name in self._draining),
            *((3, ["eligible", name]) for name in self._ineligible),
            *((8, ["up", name]) for name in self._down),
            *((8, ["promote", name]) for name in self._with_canaries),
            (4, ["register", node, random.choice([{}, {"rack": random.choice(["r1", "r2"])}, {"pool": random.choice("ab")}])]),
            (4 if len(self._names) < MAX_NODES else 0, ["register", f"n{len(self._names) + 1}", self._node()]),
        ]

    def _job_steps(self, job: str, revision: int) -> list[tuple[int, Step]]:
        random, kind = self._random, self._jobs[job]["type"]
        return [
            (5 if "counts" in self._jobs[job] else 0, ["scale", job, random.choice([0, 1, 2, 2, 3, 4, 5])]),
            (6, ["update", job, {"image": revision}]),
            (2, ["update", job, random.choice([{}, {"note": revision}])]),
            (3 if self._has_two_pools else 0, ["update", job, {"pool": random.choice("abb")}]),
            (2, ["stop", job, random.random() < 0.3]),
            (3, ["stop alloc", job, random.randrange(4)]),
            (4, ["fail", job, random.randrange(4)]),
            (12 if kind.endswith("batch") else 0, ["complete", job, random.randrange(4)]),
            (2 if kind == "service" else 0, ["unhealthy", job]),
        ]


def follow(guess: list[str], step: Step, begins: list[str], ends: list[str]) -> None:
    if step[0] in begins and step[1] not in guess:
        guess.append(step[1])
    elif step[0] in ends and step[1] in guess:
        guess.remove(step[1])
