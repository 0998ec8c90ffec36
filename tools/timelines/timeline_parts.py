"""A timeline: its nodes, its jobs and its steps."""

import dataclasses
from dataclasses import dataclass

AMPLE_ROOM = 40


@dataclass(frozen=True)
class Job:
    type: str
    count: int = 1
    min_healthy_time: int = 10
    max_parallel: int = 1
    migrate_parallel: int = 1
    canary: bool = False
    auto_promote: bool = False
    auto_revert: bool = False
    disconnect: bool = False
    reschedule_attempts: int | None = None
    finishes: bool = False


@dataclass(frozen=True)
class Step:
    """node and job are names. count and image are for the job. The servers are compared at the second until."""

    action: str
    node: str = ""
    job: str = ""
    count: int | None = None
    image: int | None = None
    until: int = 0


@dataclass(frozen=True)
class Timeline:
    """rooms has the number of allocations that fit on each node. The first_nodes exist from the start."""

    seed: int
    rooms: dict[str, int]
    first_nodes: tuple[str, ...]
    jobs: dict[str, Job]
    steps: tuple[Step, ...] = ()

    def first(self, count: int) -> "Timeline":
        return dataclasses.replace(self, steps=self.steps[:count])

    def followed_by(self, step: Step) -> "Timeline":
        return dataclasses.replace(self, steps=(*self.steps, step))
