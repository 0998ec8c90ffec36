"""The tokens. Each has one capability or policy, or a combination that some operation needs."""

CAPABILITIES = [
    "deny",
    "list-jobs",
    "parse-job",
    "read-job",
    "submit-job",
    "dispatch-job",
    "read-logs",
    "read-fs",
    "alloc-exec",
    "alloc-node-exec",
    "alloc-lifecycle",
    "csi-register-plugin",
    "csi-write-volume",
    "csi-read-volume",
    "csi-list-volume",
    "csi-mount-volume",
    "host-volume-create",
    "host-volume-register",
    "host-volume-read",
    "host-volume-write",
    "host-volume-delete",
    "list-scaling-policies",
    "read-scaling-policy",
    "read-job-scaling",
    "scale-job",
    "sentinel-override",
    "submit-recommendation",
    "register-job",
    "revert-job",
    "deregister-job",
    "purge-job",
    "evaluate-job",
    "plan-job",
    "tag-job-version",
    "stable-job",
    "fail-deployment",
    "pause-deployment",
    "promote-deployment",
    "unblock-deployment",
    "cancel-deployment",
    "set-alloc-health-deployment",
    "gc-allocation",
    "pause-allocation",
    "force-periodic-job",
    "delete-service-registration",
]
COMBINATIONS = [
    *(
        f"{job}+{more}"
        for job in ("submit-job", "register-job")
        for more in (
            "host_volume:read",
            "host_volume:write",
            "csi-mount-volume",
            "plugin:read",
            "csi-mount-volume+plugin:read",
            "csi-mount-volume+plugin:list",
            "csi-register-plugin",
            "sentinel-override",
            "node_pool:read",
        )
    ),
    "plan-job+sentinel-override",
    "scale-job+sentinel-override",
    "revert-job+host_volume:write",
    "read-job+node:read",
    "list-jobs+node:read",
    "list-jobs+node_pool:read",
    "read-job+node_pool:read",
    "node:read+node_pool:read",
    "csi-list-volume+plugin:read",
    "csi-read-volume+plugin:read",
    "variables:read+variables:write",
    "default:write+plugin:read",
    "*:write+deny",
    "variables:read+deny",
]
# The block, its name in a token's name, and its values.
POLICIES = [
    ('namespace "default"', "default", "read write scale"),
    ('namespace "prod"', "prod", "read write"),
    ('namespace "*"', "*", "read write"),
    ("node", "node", "read write deny"),
    ("agent", "agent", "read write"),
    ("operator", "operator", "read write"),
    ("plugin", "plugin", "list read write"),
    ("quota", "quota", "read write"),
    ('node_pool "*"', "node_pool", "read write"),
    ('node_pool "gpu"', "gpu", "read"),
    ('host_volume "data"', "host_volume", "read write"),
]
OTHER_CAPABILITIES = [
    ('node_pool "*"', "node_pool", "write delete"),
    ('host_volume "data"', "host_volume", "mount-readonly mount-readwrite"),
    ("operator", "operator", "snapshot-save license-read keyring-read keyring-rotate keyring-delete"),
]
VARIABLE_CAPABILITIES = [("default", "variables", "list read write destroy"), ("*", "*-variables", "read")]


def rules_of_tokens() -> dict[str, list[str]]:
    """A token has a policy for each of its rules."""
    rules = {capability: f'namespace "default" {{ capabilities = ["{capability}"] }}' for capability in CAPABILITIES}
    for block, name, words in POLICIES:
        rules |= {f"{name}:{word}": f'{block} {{ policy = "{word}" }}' for word in words.split()}
    for block, name, words in OTHER_CAPABILITIES:
        rules |= {f"{name}:only-{word}": f'{block} {{ capabilities = ["{word}"] }}' for word in words.split()}
    for namespace, name, words in VARIABLE_CAPABILITIES:
        for word in words.split():
            rules[f"{name}:{word}"] = f'namespace "{namespace}" {{ variables {{ path "app/*" {{ capabilities = ["{word}"] }} }} }}'
    return {name: [rules[part] for part in name.split("+")] for name in [*rules, *COMBINATIONS]}
