using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

/// <summary>What the server does not implement is refused.</summary>
public sealed class NotImplementedTests : ServerTest
{
    private const string Alloc = "/v1/client/allocation/" + TestServer.OtherId;

    private const string Multiregion = """
        {"Job": {"ID": "web", "Multiregion": {"Regions": [{"Name": "global"}, {"Name": "west"}]},
         "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
        """;

    private static readonly string[] Missing =
    [
        "GET /v1/job/a/b/action", $"GET {Alloc}/exec", $"PUT {Alloc}/restart", $"POST {Alloc}/signal", $"GET {Alloc}/pause",
        $"GET {Alloc}/gc", $"GET {Alloc}/snapshot", "PUT /v1/volumes", "DELETE /v1/volumes/snapshot", "PUT /v1/volume/csi/v/create",
        "DELETE /v1/volume/csi/v", "PUT /v1/volume/host/create", "DELETE /v1/volumes/claim/a", "POST /v1/acl/login",
        "POST /v1/acl/oidc/auth-url", "POST /v1/acl/oidc/complete-auth", "GET /v1/agent/keyring/list", "PUT /v1/agent/keyring/use",
        "GET /v1/agent/monitor/export", "GET /v1/operator/snapshot", "PUT /v1/operator/raft/transfer-leadership",
        "PUT /v1/operator/keyring/rotate", "DELETE /v1/operator/keyring/key/a", "GET /v1/operator/upgrade-check/vault-workload-identity",
        "PUT /v1/var/leader?lock-acquire", "PUT /v1/var/leader?lock-renew", "PUT /v1/var/leader?lock-release",
        "GET /v1/event/stream?topic=Variable",
    ];

    [Fact]
    public async Task MissingFeatures_AreRefusedInOneLine_AndCounted()
    {
        var index = Server.Index;

        foreach (var request in Missing)
        {
            var (status, text) = await Server.SendAsync(request.Split(' ')[0], request.Split(' ')[1], """{"Items": {"a": "1"}}""");

            Assert.True(status == HttpStatusCode.NotImplemented, $"{request}: {status} {text}");
            Assert.Matches(@"\ANomadNodes does not implement [^\n]+\z", text);
        }

        Assert.Equal(Missing.Order(StringComparer.Ordinal), await CountedAsync());
        Assert.Equal(index, Server.Index);
    }

    [Fact]
    public async Task EnterpriseFeatures_AreCounted_OnlyInTheEditionThatShouldHaveThem()
    {
        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("GET", "/v1/quotas")).Status);
        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("PUT", "/v1/jobs", Multiregion)).Status);
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Edition": "community"}""");
        var counted = await CountedAsync();

        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("GET", "/v1/sentinel/policies")).Status);
        Assert.Equal(
            (HttpStatusCode.InternalServerError, "1 error occurred:\n\t* Multiregion jobs are unlicensed.\n\n"),
            await Server.SendAsync("PUT", "/v1/jobs", Multiregion));
        Assert.Equal(["GET /v1/quotas", "PUT /v1/jobs"], counted);
        Assert.Equal(counted, await CountedAsync());
    }

    private async Task<string[]> CountedAsync() =>
    [
        .. (await Server.SendOkAsync("GET", "/_emulator")).GetProperty("Requests").GetProperty("Unknown").EnumerateObject()
            .Select(request => request.Name)
            .Order(StringComparer.Ordinal),
    ];
}
