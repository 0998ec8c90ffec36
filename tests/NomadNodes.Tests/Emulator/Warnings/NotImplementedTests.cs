using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A request that gets a 501 which no real cluster sends is named, and fails no check.</summary>
public sealed class NotImplementedTests : ServerTest
{
    [Theory]
    [InlineData("POST", "/v1/jobs/parse", "POST /v1/jobs/parse (jobs written in HCL)")]
    [InlineData("PUT", "/v1/var/secret/path?lock-acquire", "PUT /v1/var/:id (locks)")]
    [InlineData("PUT", "/v1/client/allocation/1/restart", "PUT /v1/client/allocation/:id/restart (restarting tasks)")]
    [InlineData("GET", "/v1/event/stream?topic=Variable", "GET /v1/event/stream (events of variables)")]
    [InlineData("GET", "/v1/quotas", "GET /v1/quotas (endpoints of Nomad Enterprise)")]
    public async Task Request_IsNamedOnce_UntilAReset(string method, string path, string name)
    {
        await Server.SendAsync(method, path, method == "GET" ? null : "{}");
        await Server.SendAsync(method, path, method == "GET" ? null : "{}");

        Assert.Equal([name], NamesIn(await Server.SendOkAsync("GET", "/_emulator/warnings/check?hints=true")));
        var explanation = await Server.SendOkAsync("GET", "/_emulator/explanation");
        Assert.Equal([name], NamesIn(explanation));
        Assert.Contains($"can supply the response:\n  {name}\n", explanation.GetProperty("Text").GetString(), StringComparison.Ordinal);

        await Server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Empty(NamesIn(await Server.SendOkAsync("GET", "/_emulator/warnings")));
    }

    [Fact]
    public async Task StatusThatARealClusterSends_AnInjectedOne_AndAHiddenRequest_AreNotNamed()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Edition = Edition.Community });
        await server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/nodes", "Status": 501}""");

        foreach (var path in (string[])["/v1/quotas", "/v1/agent/servers", "/v1/nodes"])
        {
            Assert.Equal(501, (int)(await server.SendAsync("GET", path)).Status);
        }

        server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "1");
        await server.SendAsync("POST", "/v1/jobs/parse", "{}");

        Assert.Empty(NamesIn(await server.SendOkAsync("GET", "/_emulator/warnings")));
    }

    private static string[] NamesIn(JsonElement response) =>
        [.. response.GetProperty("NotImplemented").EnumerateArray().Select(name => name.GetString()!)];
}
