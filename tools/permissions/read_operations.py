"""The operations that change nothing."""

from collections.abc import Iterator

from operation import Operation
from sample_objects import with_query

LISTS_OF_NAMESPACES = """
    jobs jobs/statuses allocations evaluations evaluations/count deployments scaling/policies services service/api vars node/pool/gpu/jobs
    volumes?type=csi volumes?type=host volumes/claims
"""
OTHER_LISTS = """
    nodes node/{node}/allocations node/pools node/pool/gpu/nodes namespaces plugins?type=csi acl/policies acl/roles acl/tokens
    acl/auth-methods job/web/allocations job/web/evaluations job/web/deployments evaluation/{eval}/allocations
    deployment/allocations/{deployment} vars?prefix=app
"""
NAMED_OBJECTS = """
    job/web job/web/summary job/web/deployment job/web/actions job/web/versions job/web/submission?version=0 job/web/scale
    job/web/services var/app/a
"""
# The ID is enough to find these, so the namespace of the query can be another one than theirs.
OBJECTS_WITH_IDS = """
    allocation/{alloc} allocation/{alloc}/services allocation/{alloc}/checks evaluation/{eval} evaluation/{eval}/allocations
    deployment/{deployment} deployment/allocations/{deployment} scaling/policy/{scaling} client/allocation/{alloc}/stats
"""
OTHER_OBJECTS = """
    node/{node} node/pool/gpu node/pool/default namespace/default namespace/prod var/other acl/token/self acl/token/{token}
    acl/policy/self acl/policy/spare acl/role/{role} acl/auth-method/spare acl/binding-rules acl/binding-rule/{rule} status/leader
    status/peers regions agent/self agent/members agent/health agent/host agent/schedulers agent/schedulers/config agent/servers
    agent/pprof/cmdline agent/monitor operator/scheduler/configuration operator/autopilot/configuration operator/autopilot/health
    operator/raft/configuration operator/license operator/keyring/keys metrics client/stats?node_id={node} client/gc?node_id={node}
    client/metadata?node_id={node} client/identity?node_id={node} client/allocation/{alloc}/checks client/fs/ls/{alloc}
    client/fs/stat/{alloc}?path=alloc client/fs/cat/{alloc}?path=a client/fs/readat/{alloc}?path=a&offset=0&limit=1
    client/fs/stream/{alloc}?path=a client/fs/logs/{alloc}?task=t&type=stdout volume/csi/a volume/host/{unknown} plugin/csi/a
    volumes/snapshot?plugin_id=a volumes/external?plugin_id=a
"""
SEARCH_CONTEXTS = "all jobs allocs evals deployment nodes node_pools namespaces scaling_policy vars plugins volumes host_volumes"
FUZZY_SEARCHES = [
    ("all", "web"),
    ("all", "app"),
    ("jobs", "web"),
    ("allocs", "web"),
    ("nodes", "n1"),
    ("node_pools", "gpu"),
    ("namespaces", "prod"),
    ("vars", "app"),
    ("plugins", "web"),
]
TOPICS = """
    * Node NodePool Job Allocation Evaluation Deployment Service ACLToken ACLPolicy ACLRole ACLAuthMethod ACLBindingRule
    Job&namespace=prod Job&namespace=* NodePool:gpu CSIPlugin CSIVolume HostVolume
"""


def read_operations() -> list[Operation]:
    streams = [Operation("GET event/stream?index=1&topic=" + topic) for topic in TOPICS.split()]
    return [*lists(), *objects(), *searches(), *streams]


def lists() -> Iterator[Operation]:
    for path in LISTS_OF_NAMESPACES.split():
        yield from (Operation("GET " + with_query(path, query), is_list=True) for query in ("", "namespace=prod", "namespace=*"))
    jobs = [{"ID": "web", "Namespace": namespace} for namespace in ("default", "prod")]
    yield Operation("POST jobs/statuses?namespace=*", {"Jobs": jobs}, is_list=True)
    yield from (Operation("GET " + path, is_list=True) for path in OTHER_LISTS.split())


def objects() -> Iterator[Operation]:
    for path in NAMED_OBJECTS.split():
        yield from (Operation("GET " + with_query(path, query)) for query in ("", "namespace=prod"))
    for path in OBJECTS_WITH_IDS.split():
        yield from (Operation("GET " + with_query(path.replace("{", "{prod."), query)) for query in ("", "namespace=prod"))
        if path not in OTHER_LISTS.split():
            yield Operation("GET " + path)
    yield from (Operation("GET " + path) for path in OTHER_OBJECTS.split())
    yield from (Operation("GET " + path, variant="of the token deny") for path in ("acl/policy/policy-1", "acl/token/{deny}"))


def searches() -> Iterator[Operation]:
    for context in SEARCH_CONTEXTS.split():
        yield Operation("POST search", {"Prefix": "", "Context": context}, context, is_list=True)
    for context, text in FUZZY_SEARCHES:
        yield Operation("POST search/fuzzy", {"Text": text, "Context": context}, f"{text} in {context}", is_list=True)
    yield Operation("POST search?namespace=*", {"Prefix": "", "Context": "jobs"}, "jobs", is_list=True)
    yield Operation("POST search/fuzzy?namespace=*", {"Text": "web", "Context": "all"}, "web in all", is_list=True)
