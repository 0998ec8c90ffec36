"""Makes the registration of a job. Only disks fill a node, and affinities rank all nodes, so little is random."""

from chance import Json
from durations import (
    BATCH_DELAY,
    BATCH_RUN,
    CRASH_AFTER,
    HEALTHY_DEADLINE,
    HOUR,
    LOST_AFTER,
    NANOSECONDS,
    PROGRESS_DEADLINE,
    RESCHEDULE_DELAY,
)
from timeline_parts import Job, Step

DISK_MB = 1000
# With an affinity, a real server scores all nodes. With these, no two nodes have the same score.
AFFINITIES = [
    {"LTarget": "${node.unique.name}", "Operand": "regexp", "RTarget": f"[{numbers}]$", "Weight": weight}
    for numbers, weight in (("1234", 53), ("1256", 29), ("1357", 13))
]


def registration_of(job: Job, step: Step, slow: float, skew: float) -> Json:
    """Work takes skew seconds longer to become healthy or to finish."""
    group = {"Name": "g", "Count": step.count, "EphemeralDisk": {"SizeMB": DISK_MB}, "Tasks": [task_of(job, step, slow, skew)]}
    body: Json = {"ID": step.job, "Type": job.type, "TaskGroups": [group | policies_of(job, slow, skew)]}
    if job.type != "system":
        body["Affinities"] = AFFINITIES
    return {"Job": body}


def task_of(job: Job, step: Step, slow: float, skew: float) -> Json:
    config: Json = {"image": f"v{step.image}"}
    if step.action == "crash":
        config |= {"run_for": f"{CRASH_AFTER * slow}s", "exit_code": 1}
    elif job.finishes:
        config["run_for"] = f"{BATCH_RUN * slow + skew}s"
    return {"Name": "t", "Driver": "docker", "Config": config, "Resources": {"CPU": 1, "MemoryMB": 10}}


def policies_of(job: Job, slow: float, skew: float) -> Json:
    def span(seconds: float) -> int:
        return round(seconds * slow * NANOSECONDS)

    policies: Json = {}
    health = {"MinHealthyTime": span(job.min_healthy_time + skew / slow), "HealthyDeadline": span(HEALTHY_DEADLINE)}
    if job.type == "batch":
        policies["ReschedulePolicy"] = {"Delay": span(BATCH_DELAY)}
    else:
        policies["Update"] = health | {
            "ProgressDeadline": span(PROGRESS_DEADLINE),
            "MaxParallel": job.max_parallel,
            "AutoRevert": job.auto_revert,
            "Canary": int(job.canary),
            "AutoPromote": job.auto_promote,
        }
    if job.type == "service":
        policies["Migrate"] = health | {"MaxParallel": job.migrate_parallel}
        policies["ReschedulePolicy"] = {"Delay": span(RESCHEDULE_DELAY)}
    if job.reschedule_attempts is not None:
        policies["ReschedulePolicy"] |= {"Unlimited": False, "Attempts": job.reschedule_attempts, "Interval": span(HOUR)}
    if job.disconnect:
        policies["Disconnect"] = {"LostAfter": span(LOST_AFTER)}
    return policies
