using NomadNodes.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Tests.Acl;

/// <summary>No endpoint may forget to ask who the caller is.</summary>
public sealed class AclGateTests(AclServer server) : IClassFixture<AclServer>
{
    /// <summary>The endpoints that ignore the token, as in a real server.</summary>
    private static readonly string[] Open =
        [
            "POST /v1/acl/bootstrap", "PUT /v1/acl/bootstrap", "GET /v1/event/stream", "GET /v1/agent/health",
            "GET /v1/metrics", "GET /v1/regions", "GET /v1/status/leader", "GET /v1/status/peers",
        "POST /v1/agent/join", "PUT /v1/agent/join", "POST /v1/agent/force-leave", "PUT /v1/agent/force-leave",
        // Rejected for every caller, because the path does not begin with an action.
        "POST /v1/jobs/parse", "PUT /v1/jobs/parse", "GET /v1/client/fs/{id}",
        // Rejected for every caller, because the path names no instance.
        "DELETE /v1/service/{id}",
        // Login pages need the first, and who exchanges a one-time token has no other yet.
        "GET /v1/acl/auth-methods", "PUT /v1/acl/token/onetime/exchange", "POST /v1/acl/token/onetime/exchange",
        // Without a type, these lists are empty for every caller.
        "GET /v1/volumes", "GET /v1/plugins",
        "GET /v1/agent/servers", "POST /v1/agent/servers", "PUT /v1/agent/servers",
            "GET /v1/operator/license", "PUT /v1/operator/license",
        ];

    // What each write needs before it looks at the token.
    private const string Body = $$$"""
        {"Name": "{{{AclServer.Unknown}}}", "ID": "{{{AclServer.Unknown}}}", "AccessorID": "{{{AclServer.Unknown}}}",
         "DeploymentID": "{{{AclServer.Unknown}}}", "HealthyAllocationIDs": ["x"], "JobID": "{{{AclServer.Unknown}}}", "EvalIDs": ["x"],
         "Job": {"ID": "{{{AclServer.Unknown}}}"}, "Items": {"k": "v"}, "jobs": [{"id": "x"}]}
        """;

    [Fact]
    public async Task EveryEndpoint_RejectsATokenThatIsNotKnown()
    {
        var open = new List<string>();
        foreach (var (method, path) in Endpoints().Where(one => !Open.Contains($"{one.Method} {one.Path}")))
        {
            var target =
                $"{path.Replace("{id}", AclServer.Unknown, StringComparison.Ordinal)}"
                + $"?node_id={AclServer.Unknown}&id={AclServer.Unknown}&version=0";
            var (status, text) = await server.SendAsync(method, target, method == "GET" ? null : Body, AclServer.Unknown);
            if ((int)status != 403 || text != "Permission denied")
            {
                open.Add($"{method} {path}: {(int)status} {text}");
            }
        }

        Assert.Empty(open);
    }

    private static IEnumerable<(string Method, string Path)> Endpoints() => SharedPipeline.Endpoints
        .Select(endpoint => (Path: GoRouting.TemplateOf(endpoint), Methods: EndpointDocSource.MethodsOf(endpoint)))
        .Where(endpoint => endpoint.Path.StartsWith("/v1/", StringComparison.Ordinal))
        .SelectMany(endpoint => endpoint.Methods.Select(method => (method, endpoint.Path)));
}
