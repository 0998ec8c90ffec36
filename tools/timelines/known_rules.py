"""Applies the rules of the files known_of_*.py, within limits that hold for all of them."""

from known_of_clusters import KNOWN_OF_CLUSTERS
from known_of_failed_work import KNOWN_OF_FAILED_WORK
from known_of_jobs import KNOWN_OF_JOBS
from known_of_unknown_work import KNOWN_OF_UNKNOWN_WORK
from known_of_unplaced_work import KNOWN_OF_UNPLACED_WORK
from view_differences import Difference, JobDifference, JobView

KNOWN_OF_ONE_JOB = KNOWN_OF_JOBS + KNOWN_OF_FAILED_WORK + KNOWN_OF_UNPLACED_WORK + KNOWN_OF_UNKNOWN_WORK
RULE_NAMES = [rule.__name__ for rule in KNOWN_OF_CLUSTERS + KNOWN_OF_ONE_JOB]


def matching_rules(difference: Difference) -> tuple[str, ...]:
    if "response" in difference.keys or any(is_inexcusable(difference, job) for job in difference.timeline.jobs):
        return ()
    names = [rule.__name__ for rule in KNOWN_OF_CLUSTERS if rule(difference)]
    for job in difference.timeline.jobs:
        if all(key.startswith(job + " ") for key in difference.keys):
            found = JobDifference(difference, job)
            names += [rule.__name__ for rule in KNOWN_OF_ONE_JOB if rule(found)]
    return tuple(names)


def is_inexcusable(difference: Difference, job_name: str) -> bool:
    """Many rules read only a part of a job, so they would also excuse a mistake in the rest."""
    job = difference.timeline.jobs[job_name]
    real, ours = JobView.of(difference.real, job_name), JobView.of(difference.ours, job_name)
    if real.stored is None or ours.stored is None:
        return real.stored != ours.stored
    have_same_statuses = [each.status for each in real.deployments] == [each.status for each in ours.deployments]
    # A surplus that Nomad has too is no mistake.
    most_allocs = max(ours.wanted + int(job.canary), real.live + real.queued)
    return (
        real.stored.count != ours.stored.count
        or real.stored.stop != ours.stored.stop
        or (have_same_statuses and real.stored.stable != ours.stored.stable)
        or (job.type == "service" and ours.live + ours.queued > most_allocs)
    )
