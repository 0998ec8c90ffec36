"""The valid objects other than jobs, each with the mistakes that are more than a usual value in one of its fields."""

from typing import NamedTuple

from chance import Json
from changes import Change
from policy_rules import policy_rules


class ValidObject(NamedTuple):
    """A {word} in the path is a member of the value."""

    kind: str
    path: str
    value: Json
    mistakes: list[Change]


VALID_OBJECTS = [
    ValidObject(
        "pool",
        "/v1/node/pools",
        {"Name": "a", "Description": "a", "Meta": {"a": "b"}, "NodeIdentityTTL": "24h"},
        [
            *({"NodeIdentityTTL": value} for value in ("-1h", "0s", "1s", "1d", "9999h", 5, -5)),
            *({"SchedulerConfiguration": value} for value in ({}, {"SchedulerAlgorithm": "spread"}, {"SchedulerAlgorithm": "bogus"})),
        ],
    ),
    ValidObject(
        "namespace",
        "/v1/namespace",
        {
            "Name": "a",
            "Description": "a",
            "Quota": "",
            "Meta": {"a": "b"},
            "Capabilities": {
                "EnabledTaskDrivers": ["docker"],
                "DisabledTaskDrivers": ["exec"],
                "EnabledNetworkModes": ["host"],
                "DisabledNetworkModes": ["bridge"],
            },
        },
        [
            {"Capabilities.DisabledTaskDrivers": ["docker"]},
            *(
                {block: value}
                for block in ("NodePoolConfiguration", "VaultConfiguration", "ConsulConfiguration")
                for value in ({}, {"Default": "default"}, {"Default": "a b"}, {"Allowed": ["a"], "Denied": ["b"]})
            ),
        ],
    ),
    ValidObject(
        "scheduler",
        "/v1/operator/scheduler/configuration",
        {
            "SchedulerAlgorithm": "binpack",
            "MemoryOversubscriptionEnabled": False,
            "RejectJobRegistration": False,
            "PauseEvalBroker": False,
            "PreemptionConfig": {"SystemSchedulerEnabled": True, "ServiceSchedulerEnabled": False},
        },
        [{"PauseEvalBroker": "true"}, {"Bogus": 1}],
    ),
    ValidObject(
        "policy",
        "/v1/acl/policy/{Name}",
        {
            "Name": "a",
            "Description": "a",
            "Rules": 'node { policy = "read" }',
            "JobACL": {"Namespace": "default", "JobID": "a", "Group": "g", "Task": "t"},
        },
        [{"Rules": value} for value in policy_rules()],
    ),
    ValidObject(
        "variable",
        "/v1/var/{Path}",
        {"Namespace": "default", "Path": "a", "Items": {"a": "b"}},
        [
            {"Namespace": "*"},
            {"Items": {"": "b"}},
            {"Items": {"a b": "b"}},
            {"Items": {"a": 1}},
            *({"Items": {"a": "b" * size}} for size in (65535, 65536)),
            *(
                {"Path": value}
                for value in (
                    "a" * 128,
                    "a~b",
                    "a@b",
                    "a*",
                    "a/",
                    "nomad",
                    "nomad/a",
                    "nomad/jobs",
                    "nomad/jobs/a/g/t/x",
                    "nomad/jobsa",
                    "nomad/job-templates",
                    "nomad/job-templates/a",
                    "nomad/job-templates/a/b",
                    "nomada",
                )
            ),
        ],
    ),
]
