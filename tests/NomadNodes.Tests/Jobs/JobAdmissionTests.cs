using System.Text;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Tests.Model;

namespace NomadNodes.Tests.Jobs;

public sealed class JobAdmissionTests
{
    private const string Bridge = "\"Networks\":[{\"Mode\":\"bridge\"}]";
    private const string Sidecar = Bridge
        + ",\"Services\":[{\"Name\":\"api\",\"PortLabel\":\"9001\",\"Connect\":{\"SidecarService\":{},"
        + "\"SidecarTask\":{\"Resources\":{\"MemoryMB\":64}}}}]";

    private const string Native = """
        "Services": [{"Name": "api", "PortLabel": "9001", "Connect": {"Native": true},
          "Checks": [{"Type": "script", "Command": "check", "Interval": 10000000000, "Timeout": 2000000000}]}]
        """;

    /// <summary>Members of the group, members of its task, and the constraints that they imply.</summary>
    public static TheoryData<string, string, string> Implied => new()
    {
        { "", "", "" },
        { "", "\"Vault\":{}", "${attr.vault.version} is_set " },
        {
            "",
            "\"Vault\":{\"ChangeMode\":\"signal\",\"ChangeSignal\":\"SIGUSR1\"}",
            "${attr.vault.version} is_set |${attr.os.signals} set_contains SIGUSR1"
        },
        { "\"Services\":[{\"Name\":\"db\"}]", "", "${attr.consul.version} semver >= 1.8.0" },
        { "", "\"Services\":[{\"Name\":\"db\"}]", "" },
        { "", "\"Services\":[{\"Name\":\"db\",\"Provider\":\"nomad\"}]", "${attr.nomad.service_discovery} = true" },
        {
            "",
            "\"KillSignal\":\"SIGUSR1\",\"Templates\":[{\"ChangeMode\":\"signal\",\"ChangeSignal\":\"sighup\"}]",
            "${attr.os.signals} set_contains SIGHUP,SIGUSR1"
        },
        { "", "\"Identities\":[{\"Name\":\"aws\"}]", "${attr.nomad.version} semver >= 1.7.0-a" },
        {
            "\"Constraints\":[{\"LTarget\":\"${attr.os.signals}\",\"Operand\":\"set_contains\",\"RTarget\":\"SIGINT\"}]",
            "\"KillSignal\":\"SIGINT\"",
            "${attr.os.signals} set_contains SIGINT"
        },
    };

    [Theory]
    [MemberData(nameof(Implied))]
    public void Admit_AddsWhatTheBlocksImply(string group, string task, string constraints)
    {
        var admitted = Admitted(group, task);

        Assert.Equal(
            constraints,
            string.Join('|', (admitted.TaskGroups![0].Constraints ?? []).Select(one => $"{one.LTarget} {one.Operand} {one.RTarget}")));
    }

    [Fact]
    public void Admit_BindsTheServicesOfATask_ToIt()
    {
        var admitted = Admitted("", """ "Services": [{"Name": "db", "Checks": [{"Type": "tcp", "TaskName": "other"}]}]""");

        var task = JobAdmission.Admit(admitted, ApiVersion.Default).TaskGroups![0].Tasks![0];
        Assert.Equal(("t", "t"), (task.Services![0].TaskName, task.Services[0].Checks![0].TaskName));
        Assert.Equal("${attr.consul.version}", Assert.Single(task.Constraints!).LTarget);
    }

    [Theory]
    [InlineData("null", 5_000_000_000)]
    [InlineData("{}", 0)]
    [InlineData("""{"ShutdownDelay": 0}""", 0)]
    [InlineData("""{"ShutdownDelay": 7}""", 7)]
    public void Admit_GivesAProxyItsConstraintsAndItsDelay(string sidecarTask, long delay)
    {
        var services = $$$""" "Services": [{"Name": "api", "Connect": {"SidecarTask": {{{sidecarTask}}}, "SidecarService": {} }}]""";

        var proxy = Admitted($"{Bridge},{services}").TaskGroups![0].Tasks![1];

        Assert.Equal(delay, proxy.ShutdownDelay);
        Assert.Equal(["${attr.consul.version}", "${attr.consul.grpc}"], proxy.Constraints!.Select(one => one.LTarget));
    }

    /// <summary>The sizes are those of Nomad 1.11.3: MHz, MB, the number of logs, and their size.</summary>
    [Theory]
    [InlineData("null", "250 128 2 2")]
    [InlineData("""{"Env": {"A": "b"}}""", "100 300 10 10")]
    [InlineData("""{"Resources": {"CPU": 50}, "LogConfig": {"MaxFiles": 3}}""", "50 300 3 10")]
    public void Admit_GivesAProxyTheSizesOfEnvoy_OnlyWithoutASidecarTask(string sidecarTask, string sizes)
    {
        foreach (var role in new[] { """ "SidecarService": {} """, """ "Gateway": {"Ingress": {}} """ })
        {
            var services = $$""" "Services": [{"Name": "api", "Connect": {"SidecarTask": {{sidecarTask}}, {{role}} } }]""";

            var proxy = Admitted($"{Bridge},{services}").TaskGroups![0].Tasks![1];

            Assert.Equal(
                sizes, $"{proxy.Resources!.CPU} {proxy.Resources.MemoryMB} {proxy.LogConfig!.MaxFiles} {proxy.LogConfig.MaxFileSizeMB}");
        }
    }

    [Theory]
    [InlineData("Terminating", "bridge", "", "connect-terminating-gate", "own connect-terminating-gate")]
    [InlineData("Terminating", "host", "", "connect-terminating-gate", "own connect-terminating-gate")]
    [InlineData("Terminating", "bridge", "own", "own", "own")]
    [InlineData("Mesh", "bridge", "own", "own", "own connect-mesh-gate-lan")]
    [InlineData("Ingress", "bridge", "own", "own", "own")]
    public void Admit_GivesAGatewayItsPort_Once(string type, string mode, string sentPort, string port, string ports)
    {
        var job = Admitted($$"""
            "Networks": [{"Mode": "{{mode}}", "DynamicPorts": [{"Label": "own"}]}],
            "Services": [{"Name": "gate", "PortLabel": "{{sentPort}}", "Connect": {"Gateway": {"{{type}}": {} } },
              "Checks": [{"Type": "tcp", "Interval": 10000000000, "Timeout": 2000000000}]}]
            """);

        var group = job.TaskGroups![0];
        Assert.Equal(port, group.Services![0].PortLabel);
        Assert.Equal(ports, string.Join(' ', group.Networks![0].DynamicPorts!.Select(one => one.Label)));
        Assert.Empty(SentJobs.Validate(job));
        Assert.Equal(Written.Of(job), Written.Of(JobAdmission.Admit(SentJobs.Canonical(Written.Of(job)), ApiVersion.Default)));
    }

    [Theory]
    [InlineData("7000", 7000)]
    [InlineData("static", 99)]
    public void Admit_GivesExposedChecksTheirPathsAndPorts_Once(string port, long localPort)
    {
        var admitted = Admitted($$$"""
            "Networks": [{"Mode": "bridge", "ReservedPorts": [{"Label": "static", "Value": 99, "To": 77}]}],
            "Services": [{"Name": "api", "PortLabel": "{{{port}}}", "Connect": {"SidecarService": {}}, "Checks": [
             {"Type": "http", "Path": "/a", "Expose": true}, {"Type": "grpc", "Path": "/b", "Expose": true, "PortLabel": "static"},
             {"Type": "http", "Path": "relative", "Expose": true}, {"Type": "http", "Path": "/hidden"}]}]
            """);

        var group = admitted.TaskGroups![0];
        var label = group.Networks![0].DynamicPorts![1].Label;
        Assert.Matches("^svc_api_ck_[0-9a-f]{6}$", label);
        Assert.Equal([label, "static", "", ""], group.Services![0].Checks!.Select(check => check.PortLabel));
        Assert.Equal(
            $$"""{"Paths":[{"Path":"/a","Protocol":"","LocalPathPort":{{localPort}},"ListenerPort":"{{label}}"},"""
                + $$"""{"Path":"/b","Protocol":"","LocalPathPort":{{localPort}},"ListenerPort":"static"}]}""",
            Encoding.UTF8.GetString(WireBytes.Of(group.Services[0].Connect!.Map("SidecarService")!.Map("Proxy")!.Map("Expose")!)));
        Assert.Equal(WireBytes.Of(admitted), WireBytes.Of(JobAdmission.Admit(admitted, ApiVersion.Default)));
    }

    [Fact]
    public void ConsulBlocks_GetTheirDefaults()
    {
        var group = Admitted("\"Consul\":{}", """ "Consul": {"Namespace": "n"}""").TaskGroups![0];

        Assert.Equal(["default", "default"], new[] { group.Consul, group.Tasks![0].Consul }.Select(consul => consul!.Member("Cluster")));
        Assert.Equal("n", group.Tasks[0].Consul!.Member("Namespace"));
    }

    [Fact]
    public void Admit_GivesASidecarItsProxy()
    {
        var group = Admitted(Sidecar).TaskGroups![0];
        var proxy = group.Tasks![1];

        Assert.Equal(("connect-proxy-api", "docker", "connect-proxy:api"), (proxy.Name, proxy.Driver, proxy.Kind));
        Assert.Equal((100L, 64L), (proxy.Resources!.CPU, proxy.Resources.MemoryMB));
        Assert.Equal(new TaskLifecycleConfig { Hook = "prestart", Sidecar = true }, proxy.Lifecycle);
        Assert.Equal(
            new Port { Label = "connect-proxy-api", To = -1, HostNetwork = "default" },
            Assert.Single(group.Networks![0].DynamicPorts!));
        Assert.Empty(SentJobs.Validate(Admitted(Sidecar)));
    }

    [Fact]
    public void Admit_GivesTheProxyLittleMemory_AndLogsThatFitASmallDisk()
    {
        var job = Admitted(
            Bridge + ""","EphemeralDisk":{"SizeMB":50},"Services":[{"Name":"api","Connect":{"SidecarService":{}}}]""",
            "\"LogConfig\":{\"MaxFiles\":1}");

        Assert.Equal(128, job.TaskGroups![0].Tasks![1].Resources!.MemoryMB);
        Assert.Empty(SentJobs.Validate(job));
    }

    [Fact]
    public void Admit_GivesAGatewayItsTask_SoThatItsGroupNeedsNoOther()
    {
        var job = JobAdmission.Admit(
            SentJobs.Canonical(
                """{"ID":"web","TaskGroups":[{"Name":"g","Networks":[{}],"""
                    + """ "Services":[{"Name":"in","Connect":{"Gateway":{"Mesh":{}}}}]}]}"""),
            ApiVersion.Default);

        Assert.Equal("connect-mesh:in", Assert.Single(job.TaskGroups![0].Tasks!).Kind);
        Assert.Empty(SentJobs.Validate(job));
        Assert.Equal(Written.Of(job), Written.Of(JobAdmission.Admit(SentJobs.Canonical(Written.Of(job)), ApiVersion.Default)));
    }

    /// <summary>Tools read a job, change a member, and send all of it back.</summary>
    [Fact]
    public void Admit_ChangesNothing_InAJobThatWasRead()
    {
        var first = Written.Of(
            Admitted(
                Sidecar,
                "\"KillSignal\":\"SIGINT\",\"Vault\":{},\"Templates\":[{\"EmbeddedTmpl\":\"x\",\"DestPath\":\"a\"}],"
                + "\"Artifacts\":[{\"GetterSource\":\"x\"}]"));

        Assert.Equal(first, Written.Of(JobAdmission.Admit(SentJobs.Canonical(first), ApiVersion.Default)));
    }

    [Fact]
    public void Admit_GivesANativeServiceTheOnlyTask_AndMarksIt()
    {
        var job = Admitted($"{Bridge},{Native}");

        var group = job.TaskGroups![0];
        Assert.Equal("connect-native:api", group.Tasks![0].Kind);
        Assert.Equal(("t", "t"), (group.Services![0].TaskName, group.Services[0].Checks![0].TaskName));
        Assert.Empty(SentJobs.Validate(job));
    }

    [Fact]
    public void Admit_GivesANativeServiceNoTask_WithoutANetwork() =>
        Assert.Contains("must specify task parameter", Assert.Single(SentJobs.Validate(Admitted(Native))), StringComparison.Ordinal);

    [Fact]
    public void Admit_DropsMembers_ThatAreNoLongerUsed()
    {
        var group = Admitted(
            "\"MaxClientDisconnect\":1,\"StopAfterClientDisconnect\":1,\"PreventRescheduleOnLost\":true",
            "\"Resources\":{\"DiskMB\":7}").TaskGroups![0];

        Assert.Equal(
            (null, null, false, 0L),
            (group.MaxClientDisconnect, group.StopAfterClientDisconnect, group.PreventRescheduleOnLost, group.Tasks![0].Resources!.DiskMB));
    }

    private static Job Admitted(string group, string task = "") =>
        JobAdmission.Admit(SentJobs.Canonical(SentJobs.OfGroup(group, task: task)), ApiVersion.Default);
}
