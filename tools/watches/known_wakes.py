"""Recognizes the known differences of blocking queries."""

import re

from blocking_queries import Wake
from known_kinds import Known

# These agree in each index and each wake-up.
NODES_AND_POOLS = r"(nodes|node/pools|node/\{\w+}|node/pool/\w+(/nodes)?)(\?.*)?"
# Its index rises whenever Nomad's does.
LATEST_DEPLOYMENT = r"job/[\w-]+/deployment(\?.*)?"
SUMMARY_MEMBERS = ["Children", "Pending", "Running", "Dead", "g", "Queued", "Starting", "Complete", "Failed", "Lost", "Unknown"]


def is_keener(one: Wake, other: Wake) -> bool:
    """Whether the index rises on the first side, and the second side at most keeps its index or goes on waiting."""
    queries = one.query, other.query
    is_no_later = None in queries or queries in [("returns", "returns"), ("returns", "waits"), ("waits", "waits")]
    return one.status == other.status and one.index == "rises" and other.index in ("rises", "stays") and is_no_later


def kind_of_wake(path: str, write: str, real: Wake, ours: Wake) -> Known | None:
    def at(paths: str, writes: str = ".*") -> bool:
        return bool(re.fullmatch(paths, path) and re.fullmatch(writes, write))

    def only_nomad_writes(*members: str) -> bool:
        return is_keener(real, ours) and real.changed_members <= {"ModifyIndex", *members} and not ours.changed_members

    statuses, indexes, queries = (real.status, ours.status), (real.index, ours.index), (real.query, ours.query)
    if (
        at(".*deployment.*", "change a scaling policy")
        and indexes == ("rises", "stays")
        and only_nomad_writes("PlacedAllocs", "ModifyTime")
    ):
        return Known.UPDATE_IN_LAST_DEPLOYMENT
    if at(r"(node/pool/\w+/)?jobs.*|job/(new|missing)", "tag the current version") and is_keener(ours, real) and real.body == ours.body:
        return Known.TAG_WAKES_LISTS
    if (
        at(r"jobs/statuses\?per_page=1", "purge .*")
        and real.changed_members == ours.changed_members == {"next token"}
        and (statuses, indexes, queries) == ((200, 200), ("stays", "stays"), ("returns", "waits"))
    ):
        return Known.ONLY_NEXT_TOKEN_CHANGES
    if at(".*allocation.*", "revert a job|work fails|reschedule failed work") and real.changed_members and only_nomad_writes():
        return Known.STOPPED_WORK_REWRITTEN
    if at("plugin/csi/a") and (statuses, indexes, queries) == ((404, 404), ("is 0", "stays"), ("waits", "waits")):
        return Known.MISSING_PLUGIN
    if at(".*jobs.*|job/.*/summary.*", "reconcile the summaries") and real.changed_members and only_nomad_writes(*SUMMARY_MEMBERS):
        return Known.SUMMARIES
    if at(".*service.*", "purge a running job") and ours.changed_members and queries == ("waits", "returns"):
        is_missing = (statuses, indexes) == ((404, 404), ("is 0", "is 0"))
        return Known.PURGED_SERVICES if is_keener(ours, real) or is_missing else None
    if real.changed_members or ours.changed_members or at(NODES_AND_POOLS) or (at(LATEST_DEPLOYMENT) and indexes == ("rises", "stays")):
        return None
    if is_keener(real, ours):
        return Known.ONLY_NOMAD_WAKES
    return Known.ONLY_OURS_WAKES if is_keener(ours, real) else None
