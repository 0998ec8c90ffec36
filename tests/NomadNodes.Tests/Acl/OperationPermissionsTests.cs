using System.Net;
using NomadNodes.Tests.Jobs;

namespace NomadNodes.Tests.Acl;

/// <summary>Operations whose permissions are easy to get wrong, and whom Nomad 1.11.3 allows to use them.</summary>
public sealed class OperationPermissionsTests(AclServer server) : IClassFixture<AclServer>
{
    private const string AllocationId = "a110c001-0000-4000-8000-000000000001";
    private const string ReadsVolume = """host_volume "data" { policy = "read" }""";
    private const string WritesVolume = """host_volume "data" { capabilities = ["mount-readwrite"] }""";
    private const string ReadsPlugins = """plugin { policy = "read" }""";

    private static readonly string Plain = SentJobs.Simple();
    private static readonly string HostVolume = WithVolume(""" "Type": "host" """);
    private static readonly string ReadOnlyVolume = WithVolume(""" "Type": "host", "ReadOnly": true """);
    private static readonly string CsiVolume =
        WithVolume(""" "Type": "csi", "AccessMode": "single-node-writer", "AttachmentMode": "file-system" """);

    private static readonly string CsiPlugin = SentJobs.OfTask(""" "CSIPluginConfig": {"ID": "p", "Type": "node"} """);
    private static readonly string Periodic = SentJobs.Simple(""" "Type": "batch", "Periodic": {"Spec": "@daily"} """);

    private static readonly Dictionary<string, Operation> Operations = new()
    {
        ["register a host volume"] = Register(HostVolume),
        ["register a read-only host volume"] = Register(ReadOnlyVolume),
        ["register a CSI volume"] = Register(CsiVolume),
        ["register a CSI plugin"] = Register(CsiPlugin),
        ["register with override"] = new("PUT", "/v1/jobs", $$"""{"Job": {{Plain}}, "PolicyOverride": true}"""),
        ["plan with override"] = new("PUT", "/v1/job/web/plan", $$"""{"Job": {{Plain}}, "PolicyOverride": true}"""),
        ["plan a host volume"] = new("PUT", "/v1/job/web/plan", $$"""{"Job": {{HostVolume}} }"""),
        ["revert to a host volume"] = new("PUT", "/v1/job/web/revert", """{"JobID": "web", "JobVersion": 0}""", HostVolume, Plain),
        ["revert to a CSI plugin"] = new("PUT", "/v1/job/web/revert", """{"JobID": "web", "JobVersion": 0}""", CsiPlugin, Plain),
        ["scale a host volume with override"] =
            new("PUT", "/v1/job/web/scale", """{"Target": {"Group": "g"}, "Count": 2, "PolicyOverride": true}""", HostVolume),
        ["evaluate"] = new("PUT", "/v1/job/web/evaluate", null, Plain),
        ["force a launch"] = new("PUT", "/v1/job/web/periodic/force", null, Periodic),
        ["read logs"] = new("GET", $"/v1/client/fs/logs/{AllocationId}?task=t&type=stdout"),
        ["list files"] = new("GET", $"/v1/client/fs/ls/{AllocationId}"),
        ["list keys"] = new("GET", "/v1/operator/keyring/keys"),
        ["list snapshots"] = new("GET", "/v1/volumes/snapshot") { Success = HttpStatusCode.InternalServerError },
        ["write a variable of prod"] = new("PUT", "/v1/var/a?namespace=default", """{"Namespace": "prod", "Items": {"k": "v"}}"""),
    };

    /// <param name="name">The key of the operation.</param>
    /// <param name="capabilities">The token's capabilities in the namespace <c>default</c>.</param>
    /// <param name="rules">Its other rules.</param>
    /// <param name="isAllowed">Whether Nomad allows the operation.</param>
    [Theory]
    [InlineData("register a host volume", "submit-job", "", false)]
    [InlineData("register a host volume", "submit-job", ReadsVolume, false)]
    [InlineData("register a host volume", "register-job", WritesVolume, true)]
    [InlineData("register a host volume", "read-job", WritesVolume, false)]
    [InlineData("register a read-only host volume", "submit-job", "", false)]
    [InlineData("register a read-only host volume", "submit-job", ReadsVolume, true)]
    [InlineData("register a read-only host volume", "submit-job", WritesVolume, true)]
    [InlineData("register a CSI volume", "submit-job csi-mount-volume", "", false)]
    [InlineData("register a CSI volume", "submit-job", ReadsPlugins, false)]
    [InlineData("register a CSI volume", "submit-job csi-mount-volume", ReadsPlugins, true)]
    [InlineData("register a CSI plugin", "submit-job", "", false)]
    [InlineData("register a CSI plugin", "submit-job csi-register-plugin", "", true)]
    [InlineData("register with override", "submit-job", "", false)]
    [InlineData("register with override", "submit-job sentinel-override", "", true)]
    [InlineData("plan with override", "plan-job", "", false)]
    [InlineData("plan with override", "plan-job sentinel-override", "", true)]
    [InlineData("plan a host volume", "submit-job", "", true)]
    [InlineData("revert to a host volume", "submit-job", ReadsVolume, false)]
    [InlineData("revert to a host volume", "revert-job", WritesVolume, true)]
    [InlineData("revert to a CSI plugin", "submit-job", "", false)]
    [InlineData("revert to a CSI plugin", "revert-job csi-register-plugin", "", true)]
    [InlineData("scale a host volume with override", "scale-job", "", true)]
    [InlineData("evaluate", "read-job", "", false)]
    [InlineData("evaluate", "submit-job", "", true)]
    [InlineData("evaluate", "evaluate-job", "", true)]
    [InlineData("force a launch", "read-job", "", false)]
    [InlineData("force a launch", "dispatch-job", "", true)]
    [InlineData("read logs", "read-job", "", false)]
    [InlineData("read logs", "read-fs", "", true)]
    [InlineData("read logs", "read-logs", "", true)]
    [InlineData("list files", "read-logs", "", false)]
    [InlineData("list keys", "read-job", """operator { capabilities = ["keyring-rotate"] }""", false)]
    [InlineData("list keys", "read-job", """operator { capabilities = ["keyring-read"] }""", true)]
    [InlineData("list keys", "read-job", """operator { policy = "read" }""", true)]
    [InlineData("list snapshots", "read-job", "", false)]
    [InlineData("list snapshots", "csi-list-volume", "", true)]
    [InlineData("write a variable of prod", "deny", """namespace "prod" { variables { path "*" { capabilities = ["write"] } } }""", true)]
    [InlineData("write a variable of prod", "deny", """namespace "def*" { variables { path "*" { capabilities = ["write"] } } }""", false)]
    public async Task Operation_NeedsItsPermissions(string name, string capabilities, string rules, bool isAllowed)
    {
        var operation = Operations[name];
        await PrepareAsync(operation);
        var quoted = string.Join(", ", capabilities.Split(' ').Select(capability => $"\"{capability}\""));
        var token = await server.AllowAsync($$"""namespace "default" { capabilities = [{{quoted}}] } {{rules}}""");

        var (status, text) = await server.SendAsync(operation.Method, operation.Path, operation.Body, token);

        // Nomad: a stream of logs is denied with the status 500, so only the text is the same for all.
        Assert.Equal(!isAllowed, text.Contains("Permission denied", StringComparison.Ordinal));
        Assert.Equal(isAllowed, status == operation.Success);
    }

    private static string WithVolume(string members) => SentJobs.OfGroup($$""" "Volumes": {"v": {"Source": "data", {{members}} } } """);

    private static Operation Register(string job) => new("PUT", "/v1/jobs", $$"""{"Job": {{job}} }""");

    private async Task PrepareAsync(Operation operation)
    {
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{AclServer.NodeId}}", "Status": "ready"}], "Fill": true,
             "Jobs": [{"ID": "logger", "TaskGroups": [{{SentJobs.Group}}]}],
             "Allocs": [{"ID": "{{AllocationId}}", "NodeID": "{{AclServer.NodeId}}", "JobID": "logger"}],
             "ACL": {"Tokens": [{"Type": "management", "SecretID": "{{AclServer.Boss}}"}]} }
            """);
        foreach (var job in operation.Versions)
        {
            await server.SendOkAsync("PUT", "/v1/jobs", Register(job).Body);
        }
    }

    /// <param name="Versions">The versions of the job that are registered before the request.</param>
    private sealed record Operation(string Method, string Path, string? Body = null, params string[] Versions)
    {
        public HttpStatusCode Success { get; init; } = HttpStatusCode.OK;
    }
}
