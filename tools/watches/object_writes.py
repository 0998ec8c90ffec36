"""The writes of namespaces, pools, variables, ACL objects and the scheduler's configuration."""

from collections.abc import Iterator

from chance import Json
from sample_objects import AUTH_METHOD, BINDING_RULE, POLICY, ROLE, TOKEN
from watched_cluster import AT_ONCE
from writes import NOTHING, Write, request

OTHER_ITEMS = {"Items": {"a": "c"}}
STORED_ROLE = ROLE | {"ID": "{role}"}
STORED_RULE = BINDING_RULE | {"ID": "{rule}"}
STORED_TOKEN = TOKEN | {"AccessorID": "{own}", "Name": "own"}
# The name, the request and its body.
REQUESTS: list[tuple[str, str, Json | None]] = [
    ("create a namespace", "PUT namespace", {"Name": "new"}),
    ("change a namespace", "PUT namespace", {"Name": "apps", "Description": "a"}),
    ("write a namespace unchanged", "PUT namespace", {"Name": "apps", "Description": "a"}),
    ("delete a namespace in use", "DELETE namespace/apps", None),
    ("delete a namespace", "DELETE namespace/new", None),
    ("create a pool", "PUT node/pools", {"Name": "new"}),
    ("change a pool", "PUT node/pools", {"Name": "gpu", "Description": "a"}),
    ("write a pool unchanged", "PUT node/pools", {"Name": "gpu", "Description": "a"}),
    ("delete a pool", "DELETE node/pool/spare", None),
    ("delete a pool in use", "DELETE node/pool/gpu", None),
    ("create a variable", "PUT var/new", OTHER_ITEMS),
    ("create a variable beside others", "PUT var/app/new", OTHER_ITEMS),
    ("change a variable", "PUT var/app/a", OTHER_ITEMS),
    ("write a variable unchanged", "PUT var/app/a", OTHER_ITEMS),
    ("write a variable with a conflict", "PUT var/app/b?cas=1", OTHER_ITEMS),
    ("change a variable of apps", "PUT var/app/a?namespace=apps", OTHER_ITEMS),
    ("create the first variable of spare", "PUT var/first?namespace=spare", OTHER_ITEMS),
    ("delete a variable", "DELETE var/app/b", None),
    ("delete a missing variable", "DELETE var/app/b", None),
    ("delete the last variable of apps", "DELETE var/app/a?namespace=apps", None),
    ("create a policy", "PUT acl/policy/new", POLICY | {"Name": "new"}),
    ("change a policy", "PUT acl/policy/spare", POLICY | {"Description": "a"}),
    ("write a policy unchanged", "PUT acl/policy/spare", POLICY | {"Description": "a"}),
    ("create a role", "PUT acl/role", ROLE | {"Name": "new"}),
    ("change a role", "PUT acl/role/{role}", STORED_ROLE | {"Description": "a"}),
    ("write a role unchanged", "PUT acl/role/{role}", STORED_ROLE | {"Description": "a"}),
    ("give a role another policy", "PUT acl/role/{role}", STORED_ROLE | {"Policies": [{"Name": "spare"}, {"Name": "new"}]}),
    ("rename a role", "PUT acl/role/{role}", STORED_ROLE | {"Name": "renamed"}),
    ("create a token", "PUT acl/token", TOKEN),
    ("create a global token", "PUT acl/token", TOKEN | {"Global": True}),
    ("write a token unchanged", "PUT acl/token/{own}", STORED_TOKEN),
    ("change a token", "PUT acl/token/{own}", STORED_TOKEN | {"Policies": ["spare", "new"]}),
    ("create a one-time token", "PUT acl/token/onetime", None),
    ("create an auth method", "PUT acl/auth-method", AUTH_METHOD | {"Name": "new"}),
    ("change an auth method", "PUT acl/auth-method/spare", AUTH_METHOD | {"MaxTokenTTL": "2h"}),
    ("write an auth method unchanged", "PUT acl/auth-method/spare", AUTH_METHOD | {"MaxTokenTTL": "2h"}),
    ("create a binding rule", "PUT acl/binding-rule", BINDING_RULE),
    ("change a binding rule", "PUT acl/binding-rule/{rule}", STORED_RULE | {"Description": "a"}),
    ("write a binding rule unchanged", "PUT acl/binding-rule/{rule}", STORED_RULE | {"Description": "a"}),
    ("delete a binding rule", "DELETE acl/binding-rule/{rule}", None),
    ("delete an auth method with a rule", "DELETE acl/auth-method/spare", None),
    ("delete a policy", "DELETE acl/policy/spare", None),
    ("delete a missing policy", "DELETE acl/policy/spare", None),
    ("delete a role", "DELETE acl/role/{role}", None),
    ("delete a token", "DELETE acl/token/{own}", None),
    ("take the rights of a watcher", "PUT acl/policy/reader", POLICY | {"Name": "reader"}),
    ("configure the scheduler", "PUT operator/scheduler/configuration", {"SchedulerAlgorithm": "spread"}),
    ("configure the scheduler with a conflict", "PUT operator/scheduler/configuration?cas=1", {"SchedulerAlgorithm": "binpack"}),
]


def objects() -> Iterator[Write]:
    yield Write(NOTHING, lambda cluster: None, AT_ONCE)
    yield from (request(name, line, body, AT_ONCE) for name, line, body in REQUESTS)
