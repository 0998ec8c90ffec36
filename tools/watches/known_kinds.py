"""The kinds of differences that are no mistakes. Most texts begin with their row in docs/compatibility.md or rare-differences.md.

known_wakes.py, known_events.py and known_pages.py have their rules. A rule names the request, the write and the values of both sides
as closely as it can, because a wide rule hides faults.
"""

import enum


class Known(enum.Enum):
    ONLY_NOMAD_WAKES = "blocking queries: the data stays, and only Nomad's query returns, or only its index rises"
    ONLY_OURS_WAKES = "blocking queries: the data stays, and only our query returns, or only our index rises"
    TAG_WAKES_LISTS = "blocking queries: a tag on the current version wakes the lists of jobs"
    ONLY_NEXT_TOKEN_CHANGES = "blocking queries: a page of statuses waits if only its next token changes"
    DEAD_FOR_A_MOMENT = "events of jobs and deployments: Nomad has a further event of a job that is dead"
    STOPPED_WORK_REWRITTEN = "events of jobs and deployments: Nomad writes a stopped allocation again"
    UPDATE_IN_LAST_DEPLOYMENT = "events of jobs and deployments: Nomad counts an update in place towards the job's last deployment"
    SECOND_EVALUATION = "events of jobs and deployments: health that a request sets causes a second evaluation"
    SINGLE_FIELDS = "events of jobs and deployments: Payload, AllocModifyIndex and ClassEligibility"
    RARE_PARAMETERS = "rare parameters of lists: reverse with a token, and wrong filters"
    SERVICE_TOKEN = "rare parameters of lists: the token of a service lacks the namespace"
    SHORTER_ERROR = "rare parameters of lists: the error of /v1/vars is shorter"
    MISSING_PLUGIN = "rare parameters of lists: the index of a missing CSI plugin is not 0"
    PURGED_SERVICES = "a job that is purged while its machine is off: its services go at once"
    SUMMARIES = "summaries: Nomad's reconciliation rewrites all of them"
    FIELDS_OF_2_0 = "no row: the recordings of 2.0 also have NextEval, and ModifyTime after a change of a deployment's status"
    PLAYED_CLIENT = "no row: a client agent deregisters its services, as ours does, but the played client leaves that to the server"
