"""The lists, and the combinations of their parameters."""

import itertools
from collections.abc import Iterator
from typing import NamedTuple

# The parameter "as" is not sent: it is the name of the token.
Query = dict[str, str]


class Listing(NamedTuple):
    path: str
    filter: str
    # Empty if the IDs are random.
    prefix: str = ""


LISTS_OF_PARTS = [
    "evaluations?job=web",
    "node/{n1}/allocations",
    "job/web/allocations",
    "job/web/evaluations",
    "job/web/deployments",
    "evaluation/{eval}/allocations",
    "deployment/allocations/{deployment}",
    "scaling/policies",
]
LISTINGS = [
    *(Listing(path, 'Name != "n2"', "7f") for path in ("nodes", "node/pool/default/nodes", "node/pool/all/nodes")),
    *(Listing(path, 'ID != "c"', "web") for path in ("jobs", "jobs/statuses", "node/pool/default/jobs")),
    *(
        Listing(path, 'JobID != "c"')
        for path in ("allocations", "evaluations", "evaluations?status=complete", "evaluations/count", "deployments")
    ),
    # A shorter prefix could match a random ID on one of the servers.
    *(Listing(path, 'JobID != "web"', "eeeeeeee") for path in LISTS_OF_PARTS),
    *(
        Listing(path, 'ServiceName == "api"', "api")
        for path in ("services", "service/api", "job/web/services", "allocation/{alloc}/services")
    ),
    Listing("node/pools", 'Name != "default"', "gpu"),
    Listing("namespaces", 'Name != "apps"', "apps"),
    Listing("vars", 'Path != "app/b"', "app"),
    Listing("acl/tokens", 'Name != "reader"'),
    Listing("acl/tokens?global=true", 'Name != "reader"', "ffffffff"),
    Listing("acl/roles", 'Name != "spare"'),
    *(Listing(path, 'Name != "spare"', "r") for path in ("acl/policies", "acl/auth-methods", "acl/binding-rules")),
    *(Listing(path, 'ID != "a"', "aa") for path in ("volumes?type=csi", "volumes?type=host", "volumes/claims", "plugins?type=csi")),
]
# A {word} is replaced for each list.
USUAL = {
    "per_page": ["2", "90"],
    "next_token": ["{third}", "{deleted}"],
    "reverse": ["true"],
    "prefix": ["{prefix}"],
    "filter": ["{filter}"],
    "namespace": ["*", "apps"],
}
UNUSUAL = {
    "per_page": ["0", "1", "-1", "x", "99999999999"],
    "next_token": ["!", "zzz", "0", "999999999", "999999999.z", "default."],
    "reverse": ["false", "1", "x"],
    "prefix": ["ffffffff", "fffffffff", "xy", "{PREFIX}"],
    "namespace": ["missing", ""],
    "filter": ["CreateIndex == 0", "CreateIndex ==", "Missing == 1"],
    "as": ["reader"],
}


def all_queries() -> Iterator[Query]:
    """All combinations of the usual values, and each unusual one alone and with a usual one."""
    for combination in itertools.product(*(["", *values] for values in USUAL.values())):
        yield {name: value for name, value in zip(USUAL, combination, strict=True) if value}
    for name, values in UNUSUAL.items():
        for value in values:
            yield {name: value}
            yield from ({name: value, other: usual[0]} for other, usual in USUAL.items() if other != name)
    of_reader = {"as": "reader", "namespace": "*", "per_page": "1"}
    yield from (of_reader, of_reader | {"reverse": "true"}, of_reader | {"filter": "{filter}"})
