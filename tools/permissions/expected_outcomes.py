"""The differences of permissions that are no mistakes: the lists of differences name them, or a recording of 2.0 has our result.

The docstring of each rule names its row or its recording. A rule checks the operation and both outcomes, because a wide rule hides leaks.
"""

from typing import NamedTuple

READS_WITHOUT_THEIR_NAMESPACE = (
    "GET /v1/deployment/{prod.deployment}",
    "GET /v1/deployment/allocations/{prod.deployment}",
    "GET /v1/scaling/policy/{prod.scaling}",
)
SEARCHES_OF_SCALING_POLICIES = ("POST /v1/search (all)", "POST /v1/search (scaling_policy)")
SEARCHES_OF_VARIABLES = (
    "POST /v1/search (all)",
    "POST /v1/search (vars)",
    "POST /v1/search/fuzzy (app in all)",
    "POST /v1/search/fuzzy (app in vars)",
)
READERS_OF_ONLY_PROD = ("prod:read", "prod:write", "*:write+deny")
READERS_OF_ALL_NAMESPACES = ("management", "*:read", "*:write")


class OutcomeDifference(NamedTuple):
    operation: str
    token: str
    real: str
    ours: str

    def lacks_only(self, context: str) -> bool:
        """Whether both servers allow a search, and ours finds the same except for this context."""
        found = self.real.removeprefix("allowed [").removesuffix("]").split()
        return context in found and self.ours == f"allowed [{' '.join(name for name in found if name != context)}]"


def nomad_lacks_reload(found: OutcomeDifference) -> bool:
    """The recording acl-random-schedulers: 1.11.3 lacks the endpoint, so each token gets the status of a management token."""
    return (found.operation, found.real, found.ours) == ("PUT /v1/agent/reload", "allowed", "denied")


def nomad_checks_namespace_of_query(found: OutcomeDifference) -> bool:
    """ACLs: NomadNodes checks the namespace of the object."""
    if found.operation not in READS_WITHOUT_THEIR_NAMESPACE or found.token in READERS_OF_ALL_NAMESPACES:
        return False
    if found.token in READERS_OF_ONLY_PROD:
        return (found.real, found.ours) == ("denied", "allowed")
    return found.real in ("allowed", "status 404") and found.ours == "denied"


def search_lacks_scaling_policies(found: OutcomeDifference) -> bool:
    """Search: it finds no scaling policies."""
    return found.operation in SEARCHES_OF_SCALING_POLICIES and found.lacks_only("scaling_policy")


def search_lacks_unlisted_variables(found: OutcomeDifference) -> bool:
    """Search: it finds only variables that the token can list."""
    cannot_list = found.token in ("variables:write", "variables:destroy")
    return found.operation in SEARCHES_OF_VARIABLES and cannot_list and found.lacks_only("vars")


RULES = [nomad_lacks_reload, nomad_checks_namespace_of_query, search_lacks_scaling_policies, search_lacks_unlisted_variables]


def matching_rule(found: OutcomeDifference) -> str | None:
    return next((rule.__name__ for rule in RULES if rule(found)), None)
