"""The differences of the validation that are no mistakes: the lists of differences name them, or a recording of 2.0 has our result."""

import re

# A regular expression for the line of a difference, and the reason.
EXPECTED = [
    ("^warning: .* => only ours: [^;]*shutdown_delay set$", "2.0 warns, see the recording check-warnings"),
    ("^strict: .* does not allow max_run_duration$", "1.11.3 lacks the field, see the recording check-job-type-blocks"),
    (r"^strict: .* cores value \(-1\) cannot be negative$", "2.0 rejects it, see the recording check-resources"),
    (r'^message: policy: Name="a\\u0000b"', "rejected requests: %00 in a path"),
    ("^lax: .*(Consul cluster|partition|[Ss]ecret|CSIPluginConfig|Action |Hostname|CNI|collision|Connect proxy)", "jobs: not validated"),
    ("^lax: .*(null char|Missing job region|policy keys|_core|[Vv]ault_?[Gg]race|mismatched request namespace)", "rare mistakes: names"),
    (r"^lax: .*(not an object type|UI description|\.CPU=null)", "rare mistakes: blocks and values"),
    ("^strict: .*(=2147483648 |job task network: )", "rare mistakes: only NomadNodes rejects them"),
]


def reason_for(line: str) -> str | None:
    return next((reason for pattern, reason in EXPECTED if re.search(pattern, line)), None)
