"""Valid jobs that together have each field that is compared. Their mistakes are made one at a time."""

from typing import Any

from chance import Json

SECOND = 10**9
MINUTE = 60 * SECOND
HOUR = 60 * MINUTE


def job(job_type: str, group: Json | None = None, task: Json | None = None, **members: Any) -> Json:
    tasks = [{"Name": "t", "Driver": "docker", **(task or {})}, {"Name": "main", "Driver": "docker"}]
    return {"ID": "a", "Type": job_type, "TaskGroups": [{"Name": "g", "Tasks": tasks, **(group or {})}], **members}


CONSTRAINTS = [{"LTarget": "${attr.kernel.name}", "Operand": "=", "RTarget": "linux"}]
AFFINITIES = [{"LTarget": "${meta.rack}", "Operand": "=", "RTarget": "r1", "Weight": 50}]
SPREADS = [
    {"Attribute": "${node.datacenter}", "Weight": 50, "SpreadTarget": [{"Value": "dc1", "Percent": 60}, {"Value": "dc2", "Percent": 40}]}
]
UPDATE: Json = {
    "Stagger": 30 * SECOND,
    "MaxParallel": 1,
    "HealthCheck": "checks",
    "MinHealthyTime": 10 * SECOND,
    "HealthyDeadline": 5 * MINUTE,
    "ProgressDeadline": 10 * MINUTE,
    "Canary": 1,
    "AutoRevert": True,
    "AutoPromote": True,
}
MIGRATE = {"MaxParallel": 1, "HealthCheck": "checks", "MinHealthyTime": 10 * SECOND, "HealthyDeadline": 5 * MINUTE}
RESTART = {"Interval": 30 * MINUTE, "Attempts": 2, "Delay": 15 * SECOND, "Mode": "fail", "RenderTemplates": False}
RESCHEDULE = {
    "Attempts": 3,
    "Interval": HOUR,
    "Delay": 30 * SECOND,
    "DelayFunction": "exponential",
    "MaxDelay": 10 * MINUTE,
    "Unlimited": False,
}
DISCONNECT = {"LostAfter": HOUR, "Replace": True, "Reconcile": "best_score"}
DISK = {"SizeMB": 300, "Sticky": True, "Migrate": True}
SCALING = {"Min": 1, "Max": 5, "Enabled": True, "Type": "horizontal", "Policy": {"cooldown": "1m"}}
PERIODIC = {"Enabled": True, "Spec": "0 3 * * *", "SpecType": "cron", "ProhibitOverlap": True, "TimeZone": "UTC"}
PARAMETERIZED = {"Payload": "optional", "MetaRequired": ["a"], "MetaOptional": ["b"]}
CHECK_RESTART = {"Limit": 3, "Grace": SECOND, "IgnoreWarnings": False}
CHECK: Json = {
    "Name": "c",
    "Type": "http",
    "Path": "/health",
    "Protocol": "http",
    "Method": "GET",
    "PortLabel": "http",
    "AddressMode": "host",
    "Interval": 10 * SECOND,
    "Timeout": 2 * SECOND,
    "InitialStatus": "",
    "OnUpdate": "require_healthy",
    "TLSSkipVerify": False,
    "TLSServerName": "",
    "Header": {"a": ["b"]},
    "Body": "",
    "Notes": "",
    "Expose": False,
    "TaskName": "",
    "Command": "",
    "GRPCService": "",
    "GRPCUseTLS": False,
    "SuccessBeforePassing": 0,
    "FailuresBeforeCritical": 0,
    "FailuresBeforeWarning": 0,
    "CheckRestart": CHECK_RESTART,
}
PORTS = [{"DynamicPorts": [{"Label": "http"}]}]
# A validation fetches nothing.
URL = "http://127.0.0.1:1/a.zip"


def services(provider: str) -> list[Json]:
    return [
        {
            "Name": "web",
            "Provider": provider,
            "PortLabel": "http",
            "AddressMode": "auto",
            "Address": "",
            "Tags": ["a"],
            "CanaryTags": ["b"],
            "Meta": {"a": "b"},
            "CanaryMeta": {"a": "b"},
            "TaggedAddresses": {"wan": "127.0.0.1"},
            "EnableTagOverride": False,
            "OnUpdate": "require_healthy",
            "TaskName": "",
            "Cluster": "default",
            "Kind": "",
            "Weights": {"Passing": 1, "Warning": 1},
            "CheckRestart": CHECK_RESTART,
            "Checks": [CHECK],
        }
    ]


VALID_JOBS = {
    "service": job(
        "service",
        {
            "Count": 3,
            "Constraints": CONSTRAINTS,
            "Affinities": AFFINITIES,
            "Spreads": SPREADS,
            "Meta": {"a": "b"},
            "Update": UPDATE,
            "Migrate": MIGRATE,
            "RestartPolicy": RESTART,
            "ReschedulePolicy": RESCHEDULE,
            "Disconnect": DISCONNECT,
            "EphemeralDisk": DISK,
            "ShutdownDelay": SECOND,
            "Scaling": SCALING,
            "Consul": {"Namespace": "", "Cluster": "default", "Partition": ""},
        },
        Name="a",
        Region="global",
        Namespace="default",
        NodePool="default",
        Priority=50,
        AllAtOnce=False,
        Datacenters=["dc1"],
        Meta={"a": "b"},
        Constraints=CONSTRAINTS,
        Affinities=AFFINITIES,
        Spreads=SPREADS,
        UI={"Description": "a", "Links": [{"Label": "a", "Url": URL}]},
    ),
    "defaults": job("service", Update=UPDATE, Migrate=MIGRATE, Reschedule=RESCHEDULE),
    "task": job(
        "service",
        task={
            "User": "app",
            "Config": {"image": "a"},
            "Env": {"A": "b"},
            "Meta": {"a": "b"},
            "Constraints": CONSTRAINTS,
            "Affinities": AFFINITIES,
            "Leader": False,
            "KillTimeout": 5 * SECOND,
            "KillSignal": "SIGINT",
            "ShutdownDelay": SECOND,
            "Kind": "",
            "RestartPolicy": RESTART,
            "Lifecycle": {"Hook": "prestart", "Sidecar": True},
            "LogConfig": {"MaxFiles": 10, "MaxFileSizeMB": 10, "Disabled": False},
            "Consul": {"Namespace": "", "Cluster": "default", "Partition": ""},
            "Actions": [{"Name": "act", "Command": "ls", "Args": ["-l"]}],
            "Resources": {
                "CPU": 100,
                "Cores": 0,
                "MemoryMB": 300,
                "MemoryMaxMB": 0,
                "SecretsMB": 0,
                "DiskMB": 0,
                "IOPS": 0,
                "Devices": [{"Name": "nvidia/gpu", "Count": 1, "Affinities": AFFINITIES, "Constraints": CONSTRAINTS}],
            },
            "Artifacts": [
                {
                    "GetterSource": URL,
                    "GetterMode": "any",
                    "RelativeDest": "local/",
                    "GetterInsecure": False,
                    "Chown": False,
                    "GetterOptions": {"checksum": "md5:" + "a" * 32},
                    "GetterHeaders": {"a": "b"},
                }
            ],
            "Templates": [
                {
                    "EmbeddedTmpl": "a",
                    "SourcePath": "",
                    "DestPath": "local/a",
                    "ChangeMode": "restart",
                    "ChangeSignal": "",
                    "Once": False,
                    "Splay": 5 * SECOND,
                    "Perms": "0644",
                    "Uid": 1,
                    "Gid": 1,
                    "LeftDelim": "{{",
                    "RightDelim": "}}",
                    "Envvars": False,
                    "VaultGrace": 0,
                    "ErrMissingKey": False,
                    "Wait": {"Min": 5 * SECOND, "Max": MINUTE},
                }
            ],
        },
    ),
    "script": job(
        "service",
        task={
            "Templates": [
                {
                    "EmbeddedTmpl": "a",
                    "DestPath": "local/a",
                    "ChangeMode": "script",
                    "ChangeScript": {"Command": "ls", "Args": ["-l"], "Timeout": 5 * SECOND, "FailOnError": False},
                }
            ]
        },
    ),
    "secret": job("service", task={"Secrets": [{"Name": "s", "Provider": "nomad", "Path": "a/b", "Config": {"namespace": "default"}}]}),
    "network": job(
        "service",
        {
            "Networks": [
                {
                    "Mode": "bridge",
                    "Hostname": "a",
                    "MBits": 0,
                    "DNS": {"Servers": ["127.0.0.1"], "Searches": ["a"], "Options": ["ndots:1"]},
                    "CNI": {"Args": {"a": "b"}},
                    "DynamicPorts": [{"Label": "http", "To": 80, "HostNetwork": "default"}],
                    "ReservedPorts": [{"Label": "db", "Value": 5432, "To": 5432, "HostNetwork": "default", "IgnoreCollision": False}],
                }
            ]
        },
    ),
    "task network": job(
        "service",
        task={
            "Resources": {
                "Networks": [
                    {
                        "Mode": "host",
                        "MBits": 10,
                        "DynamicPorts": [{"Label": "http", "To": 0}],
                        "ReservedPorts": [{"Label": "db", "Value": 5432}],
                    }
                ]
            }
        },
    ),
    **{
        f"{provider} in group": job("service", {"Networks": PORTS, "Services": services(provider), "ShutdownDelay": SECOND})
        for provider in ("consul", "nomad")
    },
    **{
        f"{provider} in task": job("service", {"Networks": PORTS}, {"Services": services(provider), "ShutdownDelay": SECOND})
        for provider in ("consul", "nomad")
    },
    "host volume": job(
        "service",
        {
            "Volumes": {
                "v": {
                    "Name": "v",
                    "Type": "host",
                    "Source": "data",
                    "ReadOnly": False,
                    "PerAlloc": False,
                    "Sticky": False,
                    "AccessMode": "",
                    "AttachmentMode": "",
                }
            }
        },
        {"VolumeMounts": [{"Volume": "v", "Destination": "/v", "ReadOnly": False, "PropagationMode": "private", "SELinuxLabel": ""}]},
    ),
    "csi volume": job(
        "service",
        {
            "Count": 1,
            "Volumes": {
                "v": {
                    "Name": "v",
                    "Type": "csi",
                    "Source": "data",
                    "ReadOnly": False,
                    "PerAlloc": False,
                    "Sticky": False,
                    "AccessMode": "single-node-writer",
                    "AttachmentMode": "file-system",
                    "MountOptions": {"FSType": "ext4", "MountFlags": ["ro"]},
                }
            },
        },
    ),
    "csi plugin": job(
        "system",
        task={
            "CSIPluginConfig": {
                "ID": "p",
                "Type": "node",
                "MountDir": "/csi",
                "StagePublishBaseDir": "/local/csi",
                "HealthTimeout": 30 * SECOND,
            }
        },
    ),
    "batch": job(
        "batch", {"Count": 3, "RestartPolicy": RESTART, "ReschedulePolicy": RESCHEDULE, "Disconnect": {"StopOnClientAfter": HOUR}}
    ),
    "system": job("system", {"Count": 1, "RestartPolicy": RESTART, "Update": UPDATE, "Constraints": CONSTRAINTS}),
    "sysbatch": job("sysbatch", {"Count": 1, "RestartPolicy": RESTART}),
    "periodic": job("batch", Periodic=PERIODIC),
    "parameterized": job("batch", task={"DispatchPayload": {"File": "input"}}, ParameterizedJob=PARAMETERIZED),
}
