"""Recognizes the known differences of events. The patterns are for the names of writes, and for the descriptions of events."""

import re
from collections import Counter, defaultdict

from known_kinds import Known

# The events that only "Nomad" has, and those that only "ours" has.
Sides = dict[str, list[str]]

# The kind, the writes, a part of Nomad's event, and what ours has in its place.
CHANGED_EVENTS = [
    (Known.UPDATE_IN_LAST_DEPLOYMENT, "(change|remove) a scaling policy", r"'ID'] \(web-a run pending\)$", "''] (web-a run pending)"),
    (Known.PLAYED_CLIENT, ".*", "^Service AllocationUpdated ", "Service ServiceDeregistration "),
]
# The kind, the writes, the side that alone has an event, the event, and how many of them there can be.
FURTHER_EVENTS = [
    (Known.DEAD_FOR_A_MOMENT, "(batch )?work fails", "Nomad", r"Job AllocationUpdated .*\(0 dead( Stable)?\)", 1),
    (Known.DEAD_FOR_A_MOMENT, "start a stopped job|register a purged job", "Nomad", r"Job JobRegistered .*\(\d dead\)", 1),
    (Known.DEAD_FOR_A_MOMENT, "stop a stopped job", "Nomad", r"Job JobDeregistered .*\(2 dead Stop Stable\)", 1),
    (
        Known.STOPPED_WORK_REWRITTEN,
        "revert a job|work fails|reschedule failed work",
        "Nomad",
        r"Allocation PlanResult .* stop complete\)",
        1,
    ),
    (Known.STOPPED_WORK_REWRITTEN, "stop a job in a deployment", "Nomad", r"Allocation PlanResult .* stop running\)", 1),
    (Known.UPDATE_IN_LAST_DEPLOYMENT, "change a scaling policy", "Nomad", r"Deployment PlanResult .*\(web-a 0 successful\)", 1),
    (Known.SECOND_EVALUATION, "set a canary healthy", "ours", r"Evaluation .*\(web deployment-watcher pending\)", 1),
    (Known.SECOND_EVALUATION, "set a canary healthy", "ours", r"Evaluation .*\(web deployment-watcher complete\)", 1),
    (Known.PURGED_SERVICES, "purge a running job", "ours", r"Service ServiceDeregistration .*\(web [\w-]+\)", 4),
]
# The kind, the event, and the difference of its fields.
FIELDS = [
    (Known.SINGLE_FIELDS, r"Job \w+ default/param/dispatch .*", "only Nomad: Payload"),
    (Known.SINGLE_FIELDS, "Allocation DeploymentPromotion .*", "only Nomad: AllocModifyIndex of the line"),
    (Known.SINGLE_FIELDS, r"Evaluation EvaluationUpdated .*\(new queued-allocs blocked\)", "only ours: ClassEligibility"),
    (Known.FIELDS_OF_2_0, "Deployment (DeploymentStatusUpdate|DeploymentAllocHealth|PlanResult) .*", "only ours: ModifyTime"),
    (Known.FIELDS_OF_2_0, r"Evaluation EvaluationUpdated .* complete\)", "only ours: NextEval"),
]


def events_by_kind(write: str, real: Counter[str], ours: Counter[str]) -> dict[Known | None, Sides]:
    """None has the events that no rule knows."""
    rest = {"Nomad": sorted((real - ours).elements()), "ours": sorted((ours - real).elements())}
    kinds: dict[Known | None, Sides] = defaultdict(lambda: {"Nomad": [], "ours": []})

    def take(kind: Known, side: str, event: str) -> None:
        rest[side].remove(event)
        kinds[kind][side].append(event)

    for kind, writes, part, replacement in CHANGED_EVENTS:
        for event in rest["Nomad"].copy():
            if re.fullmatch(writes, write) and (our_event := re.sub(part, replacement, event)) in rest["ours"]:
                take(kind, "Nomad", event)
                take(kind, "ours", our_event)
    for kind, writes, side, pattern, most in FURTHER_EVENTS:
        matches = [event for event in rest[side] if re.fullmatch(writes, write) and re.fullmatch(pattern, event)]
        for event in matches[:most]:
            take(kind, side, event)
    return {**kinds, None: rest}


def kind_of_fields(event: str, difference: str) -> Known | None:
    return next((kind for kind, pattern, known in FIELDS if difference == known and re.fullmatch(pattern, event)), None)
