using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Acl;

/// <summary>
/// Sends each operation of the route table with tokens that must not be enough. In the lists, PUT also stands for the POST of its route.
/// </summary>
public sealed class AclGateTests : IAsyncLifetime
{
    // The objects of all kinds have this ID or name, so that no error for a missing one comes before the check.
    private const string Id = AclServer.NodeId;
    private const string Denied = "403 Permission denied";
    private const string DeniedWithAnotherError = "GET /v1/allocation/{id}";
    private const string NoPermissions = """node { policy = "deny" }""";
    private const string Job = $$"""{"ID": "{{Id}}", "TaskGroups": [{{SentJobs.Group}}]}""";

    private const string ReadsEverything = """
        namespace "*" {
          policy = "read"
          capabilities = ["read-fs", "read-logs"]
          variables { path "*" { capabilities = ["list", "read"] } }
        }
        node_pool "*" { policy = "read" }
        host_volume "*" { policy = "read" }
        node { policy = "read" }
        agent { policy = "read" }
        operator { policy = "read" }
        plugin { policy = "read" }
        quota { policy = "read" }
        """;

    // What the writes need before they check the token.
    private const string Body = $$"""
        {"Name": "{{Id}}", "ID": "{{Id}}", "AccessorID": "{{Id}}", "DeploymentID": "{{Id}}", "HealthyAllocationIDs": ["x"],
         "JobID": "{{Id}}", "EvalIDs": ["x"], "Job": {{Job}}, "Items": {"k": "v"}, "jobs": [{"id": "x"}], "Context": "jobs", "Text": "5eed"}
        """;

    /// <summary>The operations that need more than the usual path and query to reach their checks.</summary>
    private static readonly Dictionary<string, string> Targets = new()
    {
        ["DELETE /v1/service/{id}"] = $"/v1/service/web/{Id}",
        ["GET /v1/client/fs/{id}"] = $"/v1/client/fs/ls/{Id}",
        // Nomad: the list of host volumes is only filtered. Here, it is always empty.
        ["GET /v1/volumes"] = "/v1/volumes?type=csi",
        ["GET /v1/plugins"] = "/v1/plugins?type=csi",
        ["PUT /v1/agent/servers"] = "/v1/agent/servers?address=nomad.example",
        ["PUT /v1/agent/force-leave"] = "/v1/agent/force-leave?node=other",
    };

    private static readonly string[] IgnoreTheToken =
    [
        // These are public.
        "GET /v1/agent/health", "GET /v1/metrics", "GET /v1/regions", "GET /v1/status/leader", "GET /v1/status/peers",
        "GET /v1/operator/license", "PUT /v1/agent/join",
        // Their callers have no token yet.
        "PUT /v1/acl/bootstrap", "GET /v1/acl/auth-methods", "PUT /v1/acl/token/onetime/exchange",
        // Each caller gets status 501.
        "PUT /v1/jobs/parse", "PUT /v1/operator/license",
        // The stream begins for each caller. EventAccessTests checks who gets its events.
        "GET /v1/event/stream",
    ];

    private static readonly string[] ConcernTheCallersToken =
        ["GET /v1/acl/token/self", "GET /v1/acl/policy/self", "PUT /v1/acl/token/onetime"];

    private static readonly string[] FilteredLists =
        ["GET /v1/acl/policies", "GET /v1/acl/roles", "GET /v1/namespaces", "GET /v1/node/pools", "GET /v1/vars"];

    private static readonly string[] ReadsWithABody =
        ["POST /v1/jobs/statuses", "PUT /v1/search", "PUT /v1/search/fuzzy", "PUT /v1/validate/job"];

    private static readonly string[] WritesWithGet = ["GET /v1/agent/pprof/{id}", "GET /v1/client/gc"];

    // Only an agent with a client has a list of servers.
    private readonly AclServer _server = new(settings => settings with { Client = settings.Client with { Enabled = true } });

    private static IEnumerable<Operation> Operations =>
        from endpoint in SharedPipeline.Endpoints
        let path = GoRouting.TemplateOf(endpoint)
        where path.StartsWith("/v1/", StringComparison.Ordinal)
        let methods = EndpointDocSource.MethodsOf(endpoint)
        from method in methods
        let name = method == "POST" && methods.Contains("PUT") ? $"PUT {path}" : $"{method} {path}"
        let usual = $"{path.Replace("{id}", Id, StringComparison.Ordinal)}?node_id={Id}&id={Id}&version=0"
        select new Operation(name, method, Targets.GetValueOrDefault(name, usual));

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{Id}}", "Status": "ready"}], "Fill": true, "NodePools": [{"Name": "{{Id}}"}], "Jobs": [{{Job}}],
             "Allocs": [{"ID": "{{Id}}", "NodeID": "{{Id}}", "JobID": "{{Id}}"}],
             "ACL": {"Tokens": [{"Type": "management", "AccessorID": "{{Id}}", "SecretID": "{{AclServer.Boss}}"}]} }
            """);
        await _server.SendOkAsync("PUT", $"/v1/namespace/{Id}", Body);
        await _server.SendOkAsync("PUT", $"/v1/var/{Id}", Body);
        await _server.AllowAsync(NoPermissions, name: Id);
        await _server.SendOkAsync("PUT", "/v1/acl/role", $$"""{"Name": "{{Id}}", "Policies": [{"Name": "{{Id}}"}]}""");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public Task EachOperation_RejectsATokenThatIsNotKnown() => AssertDeniedAsync(Operations, AclServer.Unknown, except: IgnoreTheToken);

    [Fact]
    public async Task EachOperation_RejectsATokenWithoutPermissions() => await AssertDeniedAsync(
        Operations,
        await _server.AllowAsync(NoPermissions),
        except: [.. IgnoreTheToken, .. ConcernTheCallersToken, .. FilteredLists, DeniedWithAnotherError]);

    [Fact]
    public async Task Allocation_IsUnknown_ToATokenWithoutPermissions()
    {
        var (status, text) = await _server.SendAsync("GET", $"/v1/allocation/{Id}", token: await _server.AllowAsync(NoPermissions));

        Assert.Equal((500, $"Unknown allocation \"{Id}\""), ((int)status, text));
    }

    // Nomad: these actions share a route, but not the status of their errors.
    [Theory]
    [InlineData("stat")]
    [InlineData("cat")]
    [InlineData("readat")]
    [InlineData("stream")]
    public async Task File_IsDenied_ToATokenThatReadsOnlyJobsAndLogs(string action)
    {
        var token = await _server.AllowAsync("""namespace "default" { policy = "read" capabilities = ["read-logs"] }""");

        var (_, text) = await _server.SendAsync("GET", $"/v1/client/fs/{action}/{Id}?path=a&offset=0&limit=1", token: token);

        Assert.Contains("Permission denied", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task EachWrite_RejectsATokenThatMayOnlyRead() => await AssertDeniedAsync(
        Operations.Where(operation => operation.Method != "GET" || WritesWithGet.Contains(operation.Name)),
        await _server.AllowAsync(ReadsEverything),
        except: [.. IgnoreTheToken, .. ConcernTheCallersToken, .. ReadsWithABody]);

    [Fact]
    public async Task EachFilteredList_HidesItsElements_FromATokenWithoutPermissions()
    {
        var token = await _server.AllowAsync(NoPermissions);

        foreach (var path in FilteredLists.Select(name => name["GET ".Length..]))
        {
            Assert.Contains(Id, (await _server.SendOkAsync("GET", path)).GetRawText(), StringComparison.Ordinal);
            Assert.DoesNotContain(Id, (await _server.SendOkAsync("GET", path, token: token)).GetRawText(), StringComparison.Ordinal);
        }
    }

    // An exception that is denied fails too, so that the lists stay short.
    private async Task AssertDeniedAsync(IEnumerable<Operation> operations, string token, string[] except)
    {
        List<string> unexpected = [];
        foreach (var operation in operations)
        {
            var response = await SendAsync(operation, token);
            var mustBeDenied = !except.Contains(operation.Name);
            if (mustBeDenied != (response == Denied))
            {
                unexpected.Add($"{operation.Method} {operation.Target}: {response}");
            }
        }

        Assert.NotEmpty(operations);
        Assert.True(unexpected.Count == 0, string.Join('\n', unexpected));
    }

    // The body of a success can be an endless stream.
    private async Task<string> SendAsync(Operation operation, string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Parse(operation.Method), operation.Target)
        {
            Headers = { { "X-Nomad-Token", token } },
            Content = operation.Method == "GET" ? null : new StringContent(Body),
        };
        using var response = await _server.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead).WaitAsync(Timeouts.Long);
        return response.IsSuccessStatusCode ? "allowed" : $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
    }

    private sealed record Operation(string Name, string Method, string Target);
}
