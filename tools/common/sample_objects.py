"""Small valid objects, and the means to name them in requests."""

import re
from collections.abc import Callable
from typing import Any

from chance import Json

# A list of nodes has this order, and two of them share a prefix.
NODE_IDS = {
    "n1": "05a1b2c3-1111-4aaa-8bbb-000000000001",
    "n2": "1c9e7d40-2222-4aaa-8bbb-000000000002",
    "n3": "7f00ba12-3333-4aaa-8bbb-000000000003",
    "n4": "7f00ba99-4444-4aaa-8bbb-000000000004",
    "n5": "c0ffee00-5555-4aaa-8bbb-000000000005",
}
UNKNOWN_ID = "00000000-0000-4000-8000-000000000000"
WITH_SERVICE_DISCOVERY = {"attr.nomad.service_discovery": "true"}
SUBMISSION = {"Source": "job {}", "Format": "hcl2"}
RARELY = {"Spec": "0 0 29 2 *", "SpecType": "cron"}
VARIABLE: Json = {"Items": {"a": "b"}}
POLICY: Json = {"Name": "spare", "Rules": 'quota { policy = "read" }'}
ROLE: Json = {"Name": "spare", "Policies": [{"Name": "spare"}]}
TOKEN: Json = {"Name": "spare", "Type": "client", "Policies": ["spare"]}
BINDING_RULE: Json = {"AuthMethod": "spare", "BindType": "policy", "BindName": "spare"}
# Nothing logs in, so no server contacts these addresses.
AUTH_METHOD: Json = {
    "Name": "spare",
    "Type": "OIDC",
    "TokenLocality": "local",
    "MaxTokenTTL": "1h",
    "Config": {
        "OIDCDiscoveryURL": "http://127.0.0.1:1/",
        "OIDCClientID": "a",
        "OIDCClientSecret": "b",
        "AllowedRedirectURIs": ["http://127.0.0.1:1/"],
    },
}


def small_job(name: str, group: Json | None = None, task: Json | None = None, **members: Any) -> Json:
    usual_task = {
        "Name": "t",
        "Driver": "docker",
        "Config": {"image": "a"},
        "Resources": {"CPU": 1, "MemoryMB": 10},
        "LogConfig": {"MaxFiles": 1, "MaxFileSizeMB": 1},
    }
    usual_group = {"Name": "g", "Count": 1, "EphemeralDisk": {"SizeMB": 10}, "Tasks": [usual_task | (task or {})]}
    return {"ID": name, "Name": name, "Type": "service", "Datacenters": ["dc1"], **members, "TaskGroups": [usual_group | (group or {})]}


def with_query(path: str, query: str) -> str:
    if not query:
        return path
    return f"{path}{'&' if '?' in path else '?'}{query}"


def with_words(text: str, value_of: Callable[[str], str]) -> str:
    """Replaces each {word}, but not Nomad's ${variables}."""
    return re.sub(r"(?<!\$)\{([\w.]+)}", lambda word: value_of(word[1]), text)
