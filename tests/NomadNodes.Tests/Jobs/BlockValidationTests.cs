using NomadNodes.Errors;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.Tests.Jobs;

/// <summary>Blocks with one mistake each, and the errors of Nomad 1.11.3 without their frames. An empty string means a valid job.</summary>
public sealed class BlockValidationTests
{
    private const string Network = """ "Networks": [{"DynamicPorts": [{"Label": "http"}]}] """;
    private const string Csi = """ "Type": "csi", "AttachmentMode": "file-system" """;

    [Theory]
    [InlineData(""" "PortLabel": "8080", "AddressMode": "driver" """, "")]
    [InlineData(""" "PortLabel": "8080" """, """port label "8080" referenced by services web does not exist""")]
    [InlineData(""" "PortLabel": "${NOMAD_META_a}" """, """port label "${NOMAD_META_a}" referenced by services web does not exist""")]
    [InlineData(""" "Address": "a", "AddressMode": "host" """, """Service address_mode must be "auto" if address is set""")]
    [InlineData(""" "Kind": "api-gateway" """, "")]
    [InlineData(""" "Kind": "proxy" """, "Service web kind must be one of consul service kind or empty")]
    [InlineData(
        """ "AddressMode": "alloc" """,
        """service "web" cannot use address_mode="alloc", only services defined in a "group" block can use this mode""")]
    [InlineData(
        """ "OnUpdate": "x" """, "Service on_update must be \"require_healthy\", \"ignore_warnings\", or \"ignore\"; not \"x\"")]
    [InlineData(
        """ "Connect": {"Native": true} """,
        """service "web" cannot have "connect" block, only services defined in a "group" block can""")]
    public void ServiceOfATask(string service, string error) =>
        Assert.Equal(error, ErrorsOf(Network, task: $$""" "Services": [{"Name": "web", {{service}}}] """));

    [Theory]
    [InlineData(""" "Type": "HTTP" """, "")]
    [InlineData(""" "PortLabel": "admin" """, """port label "admin" referenced by services web does not exist""")]
    [InlineData(""" "PortLabel": "80", "AddressMode": "driver" """, "")]
    [InlineData(""" "PortLabel": "80" """, "check \"c\" cannot use a numeric port 80 without setting address_mode=\"driver\"")]
    [InlineData(""" "PortLabel": "0", "AddressMode": "driver" """, """check "c" has invalid numeric port 0""")]
    [InlineData(""" "AddressMode": "auto" """, """Check c invalid: invalid address_mode "auto" - auto only valid for services""")]
    [InlineData(""" "Type": "script" """, "Check c invalid: script type must have a valid script path")]
    [InlineData(""" "Timeout": 1 """, "Check c invalid: timeout (1ns) is lower than required minimum timeout 1s")]
    [InlineData(""" "CheckRestart": {"Limit": -1} """, "limit must be greater than or equal to 0 but found -1")]
    [InlineData(""" "CheckRestart": {"Grace": -1} """, "grace period must be greater than or equal to 0 but found -1")]
    [InlineData(""" "OnUpdate": "ignore" """, "")]
    [InlineData(""" "OnUpdate": "ignore_warnings", "CheckRestart": {"IgnoreWarnings": true} """, "")]
    [InlineData(
        """ "OnUpdate": "ignore", "CheckRestart": {} """,
        """Check c invalid: on_update value "ignore" is not compatible with check_restart""")]
    [InlineData(
        """ "OnUpdate": "ignore_warnings", "CheckRestart": {"Limit": 1} """,
        "Check c invalid: on_update value \"ignore_warnings\" not supported with check_restart ignore_warnings value \"false\"")]
    [InlineData(
        """ "InitialStatus": "up" """,
        """Check c invalid: invalid initial check state (up), must be one of "passing", "warning", "critical" or empty""")]
    [InlineData(
        """ "Type": "script", "Command": "ls", "SuccessBeforePassing": 2 """,
        "Check c invalid: success_before_passing not supported for check of type \"script\"")]
    [InlineData(
        """ "AddressMode": "alloc" """,
        """check "web" cannot use address_mode="alloc", only checks defined in a "group" service block can use this mode""")]
    public void CheckOfATask(string check, string error) => Assert.Equal(error, ErrorsOf(Network, task: Services(check)));

    [Theory]
    [InlineData(""" "Method": "post" """, "")]
    [InlineData(""" "Method": "FETCH" """, """method type "FETCH" not supported in Nomad http check""")]
    [InlineData(""" "SuccessBeforePassing": 1 """, "success_before_passing may only be set for Consul service checks")]
    [InlineData(""" "FailuresBeforeCritical": 1 """, "failures_before_critical may only be set for Consul service checks")]
    [InlineData(""" "FailuresBeforeWarning": 1 """, "failures_before_warning may only be set for Consul service checks")]
    [InlineData(""" "TLSServerName": "a" """, "tls_server_name may only be set for Consul service checks")]
    [InlineData(""" "AddressMode": "driver" """, "address_mode = driver may only be set for Consul service checks")]
    [InlineData(""" "OnUpdate": "ignore_warnings" """, "on_update may only be set to ignore_warnings for Consul service checks")]
    [InlineData(
        """ "CheckRestart": {"IgnoreWarnings": true} """, "ignore_warnings on check_restart only supported for Consul service checks")]
    public void CheckOfNomad(string check, string error) => Assert.Equal(error, ErrorsOf(Services(check, """ "Provider": "nomad", """)));

    [Theory]
    [InlineData("", """ "PortLabel": "admin" """, "")]
    [InlineData("", """ "Type": "script", "Command": "ls" """, "Service [g]->web or Check c must specify task parameter")]
    [InlineData(""" "TaskName": "t", """, """ "Type": "script", "Command": "ls" """, "")]
    [InlineData(""" "TaskName": "other", """, """ "Type": "tcp" """, "Check c invalid: refers to non-existent task other")]
    [InlineData(""" "CheckRestart": {"Limit": 3}, """, """ "CheckRestart": {"Limit": -1} """, "")]
    [InlineData(
        """ "AddressMode": "driver", """,
        """ "Type": "tcp" """,
        """service "web" cannot use address_mode="driver", only services defined in a "task" block can use this mode""")]
    [InlineData(
        """ "Connect": {"SidecarService": {}}, """,
        """ "Type": "tcp" """,
        "Check c invalid: tcp checks are not valid for Connect enabled services")]
    public void ServiceOfAGroup(string service, string check, string error) =>
        Assert.Equal(error, ErrorsOf(""" "Networks": [{"Mode": "bridge"}], """ + Services(check, service)));

    [Fact]
    public void ChecksOfATask_NeedDifferentNames()
    {
        const string Tcp = """{"Type": "tcp", "Interval": 1000000000, "Timeout": 1000000000}""";

        var errors = ErrorsOf(Network, task: $$""" "Services": [{"Name": "web", "PortLabel": "http", "Checks": [{{Tcp}}, {{Tcp}}]}] """);

        Assert.Equal("""check "service: \"web\" check" is duplicate""", errors);
    }

    [Theory]
    [InlineData("health", null)]
    [InlineData("//a/b:c d?%zz", null)]
    [InlineData("/${meta.path}", null)]
    [InlineData("http://nomad.example/health", "http type must have relative http path")]
    [InlineData("/100%", "http type must have valid http path")]
    [InlineData("/a#%zz", "http type must have valid http path")]
    [InlineData("/a\n", "http type must have valid http path")]
    [InlineData(":8080/health", "http type must have valid http path")]
    [InlineData("//a:x/b", "http type must have valid http path")]
    public void PathOfACheck(string path, string? error) => Assert.Equal(error, CheckPath.ErrorOf(path));

    [Theory]
    [InlineData(""" "Source": "" """, "volume has an empty source")]
    [InlineData(""" "PerAlloc": true, "Sticky": true """, "volume cannot be per_alloc and sticky at the same time")]
    [InlineData(""" "MountOptions": {} """, "host volumes cannot have mount options")]
    [InlineData(""" "AccessMode": "single-node-writer" """, "")]
    [InlineData(""" "AccessMode": "single-node-reader-only" """, "single-node-reader-only volumes must be read-only")]
    [InlineData(""" "AccessMode": "multi-node-multi-writer" """, "host volumes cannot be mounted with multi-node-multi-writer access mode")]
    [InlineData(Csi + """, "AccessMode": "multi-node-reader-only" """, "multi-node-reader-only volumes must be read-only")]
    [InlineData(Csi + """, "AccessMode": "single-node-writer", "PerAlloc": true """, "")]
    [InlineData(Csi + """, "AccessMode": "multi-node-single-writer", "ReadOnly": true """, "")]
    [InlineData(
        Csi + """, "AccessMode": "single-node-writer" """, "volume with single-node-writer access mode allows only one reader or writer")]
    [InlineData(
        Csi + """, "AccessMode": "multi-node-single-writer" """, "volume with multi-node-single-writer access mode allows only one writer")]
    [InlineData(
        """ "Type": "csi", "AttachmentMode": "block-device", "AccessMode": "multi-node-multi-writer", "MountOptions": {"FSType": "xfs"} """,
        "block devices cannot have mount options")]
    public void VolumeOfTwoAllocations(string volume, string error) =>
        Assert.Equal(error, ErrorsOf($$""" "Count": 2, "Volumes": {"v": {"Type": "host", "Source": "data", {{volume}}} } """));

    [Theory]
    [InlineData(""" "Destination": "/data" """, "")]
    [InlineData(""" "Volume": "" """, "Volume Mount (0) references undefined volume|volume mount references an empty volume")]
    [InlineData(""" "Volume": "v", "PropagationMode": "bidirectional", "SELinuxLabel": "Z" """, "")]
    [InlineData(""" "Volume": "v", "PropagationMode": "shared" """, "volume mount has an invalid propagation mode: \"shared\"")]
    [InlineData(""" "Volume": "v", "SELinuxLabel": "x" """, "volume mount has an invalid SELinux label: \"x\"")]
    public void VolumeMount(string mount, string error) => Assert.Equal(
        error, ErrorsOf(""" "Volumes": {"v": {"Type": "host", "Source": "data"}} """, task: $$""" "VolumeMounts": [{ {{mount}} }] """));

    [Theory]
    [InlineData("service", """ "Migrate": {"MinHealthyTime": 300000000000} """, "")]
    [InlineData("service", """ "Migrate": {"MinHealthyTime": 300000000001} """, "MinHealthyTime must be less than HealthyDeadline")]
    [InlineData("service", """ "Migrate": {"MinHealthyTime": -1} """, "MinHealthyTime is -1ns and must be >= 0")]
    [InlineData("service", """ "Migrate": {"HealthCheck": ""} """, "Missing HealthCheck")]
    [InlineData("service", """ "Migrate": {"HealthCheck": "", "MaxParallel": 0} """, "")]
    [InlineData("service", """ "Disconnect": {"StopOnClientAfter": -1} """, "stop_after cannot be a negative duration")]
    [InlineData("service", """ "Disconnect": {"Reconcile": "newest"} """, "reconcile option is invalid: newest")]
    [InlineData("batch", """ "Disconnect": {"StopOnClientAfter": 1} """, "")]
    [InlineData("system", """ "Disconnect": {"StopOnClientAfter": 1} """, "stop_after can only be used with service or batch job types")]
    [InlineData("batch", """ "ReschedulePolicy": {"Attempts": -1} """, "")]
    [InlineData(
        "service",
        """ "Disconnect": {"LostAfter": 1, "StopOnClientAfter": 1} """,
        "Disconnect cannot be configured with both lost_after and stop_after")]
    [InlineData(
        "system",
        """ "Volumes": {"v": {"Type": "host", "Source": "data", "PerAlloc": true}} """,
        "volume cannot be per_alloc for system or sysbatch jobs")]
    public void Group(string type, string group, string error) => Assert.Equal(error, ErrorsOf(group, type: type));

    [Theory]
    [InlineData("system", "")]
    [InlineData("service", "KillTimout (1h0m0s) longer than the group's ProgressDeadline (10m0s)")]
    public void LongKillTimeout(string type, string error) =>
        Assert.Equal(error, ErrorsOf("", task: """ "KillTimeout": 3600000000000 """, type));

    [Theory]
    [InlineData(""" "ChangeMode": "" """, "Invalid change mode. Must be one of the following: noop, signal, script, restart")]
    [InlineData(""" "ChangeMode": "signal" """, "")]
    [InlineData(""" "ChangeMode": "signal", "ChangeSignal": "" """, "Must specify signal value when change mode is signal")]
    [InlineData(""" "ChangeMode": "signal", "ChangeSignal": "SIGHUP", "Envvars": true """, "cannot use signals with env var templates")]
    [InlineData(""" "Splay": -1 """, "Must specify positive splay value")]
    [InlineData(""" "Perms": "007777" """, "")]
    [InlineData(""" "Perms": "0999" """, """Failed to parse "0999" as octal: strconv.ParseUint: parsing "0999": invalid syntax""")]
    [InlineData(""" "Perms": "10000" """, """Failed to parse "10000" as octal: strconv.ParseUint: parsing "10000": value out of range""")]
    [InlineData(""" "Wait": {"Min": 2} """, "")]
    [InlineData(""" "Wait": {"Min": 2, "Max": 1} """, "wait min 2ns is greater than max 1ns")]
    public void Template(string template, string error) =>
        Assert.Equal(error, ErrorsOf("", task: $$""" "Templates": [{"EmbeddedTmpl": "a", "DestPath": "local/a", {{template}} }] """));

    [Theory]
    [InlineData(" md5:DF6A4178aec9fbdc1d6d7e3634d1bc33 ", "")]
    [InlineData("sha256:${NOMAD_META_sum}", "")]
    [InlineData("", "checksum value cannot be empty")]
    [InlineData("df6a", "checksum must be given as \"type:value\"; got \"df6a\"")]
    [InlineData("md5:abc", "invalid checksum: encoding/hex: odd length hex string")]
    [InlineData("md5:aaz", "invalid checksum: encoding/hex: invalid byte: U+007A 'z'")]
    [InlineData("crc32:abcdabcd", "unsupported checksum type: crc32")]
    [InlineData("sha1:abcd", "invalid sha1 checksum: abcd")]
    public void Checksum(string checksum, string error) => Assert.Equal(error, ErrorsOf("", task: Artifacts(checksum)));

    [Fact]
    public void ChecksumOfAnExport_IsValid_UnlikeInNomad() => Assert.Empty(ErrorsOf("", task: Artifacts("redacted")));

    private static string Artifacts(string checksum) =>
        $$""" "Artifacts": [{"GetterSource": "https://nomad.example/a.zip", "GetterOptions": {"checksum": "{{checksum}}"} }] """;

    /// <summary>A valid service and check. Members of the check are replaced, and those of the service end with a comma.</summary>
    private static string Services(string check, string service = "") => $$"""
        "Services": [{ {{service}} "Name": "web", "PortLabel": "http",
          "Checks": [{"Name": "c", "Type": "http", "Path": "/", "Interval": 1000000000, "Timeout": 1000000000, {{check}} }]}]
        """;

    /// <summary>Returns the innermost errors, separated by a bar.</summary>
    private static string ErrorsOf(string group, string task = "", string type = "service")
    {
        var job = JobAdmission.Admit(SentJobs.Canonical(SentJobs.OfGroup(group, $"\"Type\": \"{type}\"", task)), ApiVersion.Default);
        var innermost = MultiError.Text(SentJobs.Validate(job)).Split('\n')
            .Where(line => line.StartsWith("\t* ", StringComparison.Ordinal) && !line.EndsWith("occurred:", StringComparison.Ordinal));
        return string.Join('|', innermost.Select(line => line.Trim('\t', '*', ' ')));
    }
}
