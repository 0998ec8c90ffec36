"""The rules of ACL policies, right and wrong."""

from collections.abc import Iterator

BLOCKS = ['namespace "a"', 'node_pool "a"', 'host_volume "a"', "node", "agent", "operator", "plugin", "quota", "sentinel"]
POLICIES = ["read", "write", "deny", "list", "scale", "Read", "bogus", ""]
CAPABILITIES = ["read", "write", "delete", "deny", "read-job", "mount-readonly", "snapshot-save", "sentinel-read", "*", "bogus", ""]
CONTENTS = [
    "",
    "capabilities = []",
    'capabilities = "read"',
    'policy = ["read"]',
    "policy = read",
    "policy = 1",
    'polcy = "read"',
    'policy = "read" bogus = 1',
    'policy = "read" policy = "write"',
    'policy = "read" capabilities = ["deny"]',
]
LABELS = ["", '""', '"*"', '"a-*"', '"a_b"', '"a b"', '"a.b"', '"a" "b"', "a", f'"{"a" * 129}"']
CONTENTS_OF_VARIABLES = [
    "",
    'path "a" {}',
    'path "a" { policy = "read" }',
    'path { capabilities = ["read"] }',
    'capabilities = ["read"]',
    'path "a" { capabilities = [] }',
    'path "a" { capabilities = ["read"] } path "a" { capabilities = ["list"] }',
    *(f'path "{path}" {{ capabilities = ["read"] }}' for path in ("", "*", "/a", "a/", "a b", "a/*/b", "a.b")),
    *(f'path "a" {{ capabilities = ["{word}"] }}' for word in ("list", "write", "destroy", "deny", "delete", "read-job", "")),
]
WHOLE_RULES = [
    "",
    " ",
    "# a",
    "{}",
    'nodes { policy = "read" }',
    'node { policy = "read" } bogus {}',
    'node { policy = "read"',
    'policy = "read"',
    'variables { path "a" { capabilities = ["read"] } }',
    '{"node": {"policy": "read"}}',
    '{"namespace": {"a": {"policy": "bogus"}}}',
]


def policy_rules() -> Iterator[str]:
    for block in BLOCKS:
        yield from (f'{block} {{ policy = "{policy}" }}' for policy in POLICIES)
        yield from (f'{block} {{ capabilities = ["{capability}"] }}' for capability in CAPABILITIES)
        yield from (f"{block} {{ {content} }}" for content in CONTENTS)
        yield f'{block} {{ policy = "read" }} {block} {{ policy = "write" }}'
        yield from (f'{block.split()[0]} {label} {{ policy = "read" }}' for label in LABELS)
    yield from (f'namespace "a" {{ variables {{ {content} }} }}' for content in CONTENTS_OF_VARIABLES)
    yield from WHOLE_RULES
