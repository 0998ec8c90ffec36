"""The differences of permissions that are no mistakes: docs/compatibility.md names them, or a recording of 2.0 has our result."""

import re

from operation import Operation

# A regular expression for the operation, and the reason.
EXPECTED = [
    ("/agent/reload", "1.11.3 lacks the endpoint, see the recording acl-random-schedulers"),
    (r"^GET /v1/(allocation|scaling/policy|deployment|deployment/allocations)/\{prod\.", "ACLs: Nomad checks the namespace of the query"),
    ("^POST /v1/search", "search: it finds no scaling policies, and only variables that the token can list"),
]


def reason_for(operation: Operation) -> str | None:
    return next((reason for pattern, reason in EXPECTED if re.search(pattern, str(operation))), None)
