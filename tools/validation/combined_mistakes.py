"""The mistakes of jobs that need a whole block, or more than one field."""

from collections.abc import Iterator

from chance import Json
from changes import Change
from field_values import OPERANDS
from valid_jobs import (
    AFFINITIES,
    DISCONNECT,
    DISK,
    HOUR,
    MIGRATE,
    MINUTE,
    PARAMETERIZED,
    PERIODIC,
    PORTS,
    RESCHEDULE,
    SCALING,
    SECOND,
    SPREADS,
    UPDATE,
    job,
    services,
)

# Each is tried on each type of job.
BLOCKS: list[Change] = [
    {"Update": UPDATE},
    {"G.Update": UPDATE},
    {"G.Update": {"MaxParallel": 2}},
    {"Migrate": MIGRATE},
    {"G.Migrate": MIGRATE},
    {"Reschedule": RESCHEDULE},
    {"G.ReschedulePolicy": RESCHEDULE},
    {"G.Disconnect": DISCONNECT},
    {"G.Disconnect": {"StopOnClientAfter": HOUR}},
    {"Affinities": AFFINITIES},
    {"G.Affinities": AFFINITIES},
    {"T.Affinities": AFFINITIES},
    {"Spreads": SPREADS},
    {"G.Spreads": SPREADS},
    {"Periodic": PERIODIC},
    {"ParameterizedJob": PARAMETERIZED},
    {"Periodic": PERIODIC, "ParameterizedJob": PARAMETERIZED},
    {"T.DispatchPayload": {"File": "a"}},
    {"G.Scaling": SCALING},
    {"G.Scaling": {"Min": 0, "Max": 1}},
    {"G.Count": 2},
    {"G.Count": 0},
    {"G.EphemeralDisk": DISK},
    {"T.Lifecycle": {"Hook": "poststop"}},
    {"G.MaxRunDuration": HOUR},
    {"G.MaxRunDuration": -1},
    {"T.KillTimeout": HOUR},
    {"T.KillTimeout": HOUR, "G.Update": UPDATE},
    {"G.StopAfterClientDisconnect": HOUR},
    {"G.MaxClientDisconnect": HOUR},
    {"G.PreventRescheduleOnLost": True},
    {"G.Volumes": {"v": {"Name": "v", "Type": "host", "Source": "a", "PerAlloc": True}}},
    {"G.Volumes": {"v": {"Name": "v", "Type": "host", "Source": "a", "Sticky": True}}},
    {"T.Schedule": {"Cron": {"Start": "0 9 * * *", "End": "0 17", "Timezone": "UTC"}}},
    {"T.Resources": {"Cores": 1, "NUMA": {"Affinity": "require"}}},
    {"T.ScalingPolicies": [{"Type": "vertical_cpu", "Min": 1, "Max": 5}]},
    {"T.ScalingPolicies": [SCALING]},
    {"Multiregion": {"Regions": [{"Name": "global", "Count": 1, "Datacenters": ["dc1"]}]}},
]
CHECKS: list[Json] = [
    {"Type": "tcp"},
    {"Type": "grpc"},
    {"Type": "script", "Command": "ls"},
    {"Type": "script", "Command": "ls", "TaskName": "t"},
    {"Type": "script", "TaskName": "t"},
    {"Type": "tcp", "Expose": True},
    {"Type": "tcp", "SuccessBeforePassing": 2},
    {"Type": "script", "Command": "ls", "TaskName": "t", "SuccessBeforePassing": 2, "FailuresBeforeCritical": 2},
    {"Type": "script", "Command": "ls", "TaskName": "t", "PortLabel": "bogus"},
    {"Type": "tcp", "Body": "a", "Method": "POST"},
]
SERVICE_MISTAKES: list[Change] = [
    {"G.Disconnect.StopOnClientAfter": HOUR},
    {"G.Disconnect.Replace": False, "G.ReschedulePolicy.Attempts": 0},
    {"G.ReschedulePolicy.Unlimited": True, "G.ReschedulePolicy.Attempts": 0},
    {"G.Update.Canary": 0, "G.Update.AutoPromote": False},
    {"G.ReschedulePolicy": {"Unlimited": True, "Attempts": 0, "Delay": MINUTE, "MaxDelay": 10 * SECOND}},
    {"G.Scaling.Min": 4, "G.Count": None},
    {"G.Scaling.Min": 0, "G.Scaling.Max": 0, "G.Count": 0},
    {"G.Count": 1, "G.Migrate.MaxParallel": 2},
    {"T.Leader": True, "G.Tasks.1.Leader": True},
    {"Meta": {"a b": "c"}},
    {"Meta": {"": "c"}},
    {"T.Lifecycle": {"Hook": "prestart"}, "G.Tasks.1.Lifecycle": {"Hook": "poststop"}},
    {"T.Consul": {"Cluster": "other"}},
    {"T.Consul": {"Partition": "a"}, "G.Consul.Partition": "b"},
    {"TaskGroups": [job("service", {"Name": name, "Update": UPDATE | {"AutoPromote": name == "g"}})["TaskGroups"][0] for name in "gh"]},
    {"TaskGroups": [job("service", {"Name": name, "Count": 30000})["TaskGroups"][0] for name in "gh"]},
]
TASK_MISTAKES: list[Change] = [
    {"T.Resources.Cores": 2, "T.Resources.CPU": 0},
    {"T.Leader": True, "T.Lifecycle": None},
    {"T.Lifecycle.Hook": "poststop", "T.Leader": True},
    {"T.Templates.0.ChangeMode": "signal", "T.Templates.0.ChangeSignal": "SIGHUP"},
    {"T.Templates.0.Once": True, "T.Templates.0.ChangeMode": "noop"},
    {"T.Templates.0.ChangeMode": "signal", "T.Templates.0.ChangeSignal": "SIGHUP", "T.Templates.0.Envvars": True},
    {"T.Templates.0.EmbeddedTmpl": "", "T.Templates.0.SourcePath": "local/b"},
    {"T.Templates.0.EmbeddedTmpl": "{{ bogus"},
    {"T.Templates.0.ChangeScript": {"Command": "ls"}},
    {"T.LogConfig.Disabled": True, "T.LogConfig.MaxFiles": 100},
    {"T.Env": {"a b": "c"}},
    {"T.Artifacts.0.GetterMode": "file", "T.Artifacts.0.RelativeDest": None},
    {"T.Resources.NUMA": {"Affinity": "bogus"}},
]
SECRET_MISTAKES: list[Change] = [
    {"T.Secrets.0.Env": {"A": "b"}},
    {"T.Secrets.0.Provider": "plugin", "T.Secrets.0.Config": None, "T.Secrets.0.Env": {"A": "b"}},
]
NETWORK_MISTAKES: list[Change] = [
    {"G.Networks.0.Mode": "host", "G.Networks.0.Hostname": ""},
    {"G.Networks.0.CNI.Args": {"a;b": "c"}},
    {"G.Networks.0.CNI.Args": {"a": "b;c"}},
    {"G.Networks.0.CNI.Args": {"NOMAD_ALLOC_ID": "c"}},
    {"G.Networks.0.CNI.Args": {"IgnoreUnknown": "c"}},
    {"G.Networks.0.ReservedPorts": [{"Label": name, "Value": 80} for name in "ab"]},
    {"G.Networks.0.ReservedPorts": [{"Label": name, "Value": 80, "HostNetwork": name} for name in "ab"]},
    {"T.Resources": {"Networks": PORTS}},
    {"T.Resources": {"Networks": [{"ReservedPorts": [{"Label": "b", "Value": 5432}]}]}},
]
VOLUME_MISTAKES: list[Change] = [
    {"G.Count": 2},
    {"G.Count": 2, "G.Volumes.v.PerAlloc": True},
    {"G.Count": 2, "G.Volumes.v.AccessMode": "single-node-reader-only"},
    {"G.Count": 2, "G.Volumes.v.AccessMode": "multi-node-single-writer"},
    {"G.Volumes.v.PerAlloc": True, "G.Update": UPDATE},
    {"G.Volumes.v.PerAlloc": True, "G.Volumes.v.Sticky": True},
    {"G.Volumes.v.MountOptions": {"FSType": "ext4"}},
    {"G.Volumes.v.ReadOnly": True, "G.Volumes.v.AccessMode": "single-node-reader-only"},
]
PERIODIC_MISTAKES: list[Change] = [
    {"Periodic.Specs": ["@daily"]},
    {"Periodic.Spec": None, "Periodic.Specs": ["@daily", "@hourly"]},
    {"Periodic.Spec": None, "Periodic.Specs": ["@daily", "bogus"]},
    {"Periodic.Enabled": False, "Periodic.Spec": "bogus"},
]
OPERANDS_AND_TARGETS = [
    ("regexp", "("),
    ("regexp", "(?=a)"),
    ("version", ">= 1.2, < 2"),
    ("version", "~> x"),
    ("semver", "~> 1.2"),
    ("semver", ">= 1.2.3-beta"),
    ("distinct_property", "0"),
    ("distinct_property", "2"),
    ("distinct_property", "-1"),
    ("distinct_hosts", "true"),
    *((operand, "") for operand in OPERANDS),
]


def combined_mistakes() -> dict[str, list[Change]]:
    """The keys are those of VALID_JOBS."""
    return {
        "service": [*SERVICE_MISTAKES, *constraint_mistakes()],
        "task": TASK_MISTAKES,
        "secret": SECRET_MISTAKES,
        "network": NETWORK_MISTAKES,
        **{
            f"{provider} in {owner}": registration_mistakes(provider, path)
            for provider in ("consul", "nomad")
            for owner, path in (("group", "G.Services.0"), ("task", "T.Services.0"))
        },
        "host volume": VOLUME_MISTAKES,
        "csi volume": VOLUME_MISTAKES,
        "periodic": PERIODIC_MISTAKES,
    }


def constraint_mistakes() -> Iterator[Change]:
    for path in ("Constraints", "Affinities", "T.Constraints"):
        weight = {"Weight": 1} if path == "Affinities" else {}
        for operand, target in OPERANDS_AND_TARGETS:
            yield {path: [{"LTarget": "${meta.a}", "Operand": operand, "RTarget": target, **weight}]}


def registration_mistakes(provider: str, path: str) -> list[Change]:
    return [
        *({path + ".Checks": [{"Interval": 10 * SECOND, "Timeout": SECOND, **check}]} for check in CHECKS),
        {path + ".Address": "127.0.0.1", path + ".AddressMode": "host"},
        {path + ".PortLabel": "", path + ".Checks.0.PortLabel": ""},
        *({path + ".AddressMode": mode, path + ".PortLabel": "8080"} for mode in ("driver", "alloc", "host")),
        *({path + ".Checks.0.AddressMode": mode, path + ".Checks.0.PortLabel": "8080"} for mode in ("driver", "alloc")),
        {path + ".OnUpdate": "ignore", path + ".Checks.0.OnUpdate": ""},
        {path + ".Checks.0.FailuresBeforeWarning": 3, path + ".Checks.0.FailuresBeforeCritical": 1},
        {path + ".Checks.0.OnUpdate": "ignore_warnings", path + ".Checks.0.CheckRestart.IgnoreWarnings": True},
        {"G.Tasks.1.Services": [{"Name": "other", "Provider": "nomad"}]},
        {"G.Tasks.1.Services": services(provider)},
    ]
