"""The durations of a timeline in seconds, and the settings that give them to both servers."""

NANOSECONDS = 10**9

# --slow multiplies these. No two of them, nor their small sums, should be close to each other.
CRASH_AFTER = 0.5
BATCH_DELAY = 5
HEARTBEAT_GRACE = 6
RESCHEDULE_DELAY = 14
DRAIN_DEADLINE = 18
BATCH_RUN = 26
GC_THRESHOLD = 29
HEALTHY_DEADLINE = 30
PROGRESS_DEADLINE = 34
LOST_AFTER = 41
HOUR = 3600

# It does not multiply these. The clients of both servers take as long to start and to stop a task.
HEARTBEAT_TTL = 0.2
START_DELAY = 0.2
STOP_DELAY = 0.3
GC_INTERVAL = 300


def shared_settings(slow: float) -> list[tuple[str, str, str]]:
    """Each setting has its name in Nomad, its name in NomadNodes, and its value."""
    threshold = f"{GC_THRESHOLD * slow}s"
    return [
        ("heartbeat_grace", "HeartbeatGrace", f"{HEARTBEAT_GRACE * slow}s"),
        ("min_heartbeat_ttl", "MinHeartbeatTtl", f"{HEARTBEAT_TTL}s"),
        ("job_gc_interval", "JobGcInterval", "1s"),
        ("job_gc_threshold", "JobGcThreshold", threshold),
        ("eval_gc_threshold", "EvalGcThreshold", threshold),
        ("batch_eval_gc_threshold", "BatchEvalGcThreshold", threshold),
        ("node_gc_threshold", "NodeGcThreshold", threshold),
        # Nomad: 1.11.3 collects ended deployments regardless of their age.
        ("deployment_gc_threshold", "DeploymentGcThreshold", "1ms"),
    ]
