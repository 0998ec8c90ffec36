"""The requests that both servers get."""

import urllib.parse
from collections.abc import Iterator
from typing import NamedTuple

from chance import Json
from changes import Change, changed, single_changes, title_of
from combined_mistakes import BLOCKS, combined_mistakes
from sample_objects import VARIABLE, with_words
from valid_jobs import VALID_JOBS, job
from valid_objects import VALID_OBJECTS

JOB_VALIDATION = "/v1/validate/job"
PLAIN_JOBS = {"plain " + job_type: job(job_type) for job_type in ("service", "batch", "system", "sysbatch")}
# Each job has these paths, so they are changed only in the job "service".
COMMON_PATHS = {"ID", "TaskGroups", "G.Name", "G.Tasks", "T.Name", "T.Driver", "G", "T"}


class Case(NamedTuple):
    name: str
    path: str
    body: Json


def all_cases() -> list[Case]:
    """Different tables can have the same case."""
    return list({case.name: case for case in [*job_cases(), *other_cases()]}.values())


def job_cases() -> Iterator[Case]:
    jobs = VALID_JOBS | PLAIN_JOBS
    changes: list[tuple[str, Change]] = [(name, {}) for name in jobs]
    changes += [(name, block) for name in PLAIN_JOBS for block in BLOCKS]
    changes += [(name, mistake) for name, mistakes in combined_mistakes().items() for mistake in mistakes]
    for name, value in VALID_JOBS.items():
        changes += [(name, change) for change in single_changes(value) if name == "service" or COMMON_PATHS.isdisjoint(change)]
    for name, change in changes:
        yield Case(f"job {name}: {title_of(change)}", JOB_VALIDATION, {"Job": changed(jobs[name], change)})


def other_cases() -> Iterator[Case]:
    for valid in VALID_OBJECTS:
        changes: list[Change] = [{}, *single_changes(valid.value), *valid.mistakes]
        for change in changes:
            body = changed(valid.value, change)
            yield Case(f"{valid.kind}: {title_of(change)}", path_of(valid.path, body), body)
    for query in ("namespace=*", "namespace=bogus", "cas=-1", "cas=a", "cas="):
        yield Case(f"variable: ?{query}", "/v1/var/b?" + query, VARIABLE)
        yield Case(f"scheduler: ?{query}", "/v1/operator/scheduler/configuration?" + query, {"SchedulerAlgorithm": "binpack"})


def path_of(template: str, body: Json) -> str:
    return with_words(template, lambda member: urllib.parse.quote(body[member] or "a"))
