using System.Net;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A request that gets a 501 which no real cluster sends causes a hint.</summary>
public sealed class NotImplementedTests : WarningTest
{
    [Theory]
    [InlineData("POST", "/v1/jobs/parse", "jobs written in HCL")]
    [InlineData("PUT", "/v1/var/leader?lock-acquire", "locks")]
    [InlineData("PUT", "/v1/client/allocation/1/restart", "restarting tasks")]
    [InlineData("GET", "/v1/event/stream?topic=Variable", "events of variables")]
    [InlineData("GET", "/v1/quotas", "endpoints of Nomad Enterprise")]
    public async Task Request_FailsTheCheck_UnlessItIsAllowed_UntilAReset(string method, string path, string feature)
    {
        await Server.SendAsync(method, path, method == "GET" ? null : "{}");
        await Server.SendAsync(method, path, method == "GET" ? null : "{}");

        var hint = Assert.Single(await HintsAsync());
        Assert.Equal(("not-implemented", 2, $"{method} {path}"), (hint.Kind, hint.Count, hint.Request));
        Assert.StartsWith($"NomadNodes does not implement {feature}, ", hint.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.ExpectationFailed, (await Server.SendAsync("GET", "/_emulator/warnings/check")).Status);
        await Server.SendOkAsync("GET", "/_emulator/warnings/check?allow=not-implemented");

        await Server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Empty(await HintsAsync());
    }

    [Fact]
    public async Task SuppliedResponse_CausesNoHint()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/client/*/restart", "Status": 200, "Text": "{}"}""");

        await Server.SendOkAsync("PUT", "/v1/client/allocation/1/restart", "{}");

        Assert.Empty(await HintsAsync());
    }

    [Fact]
    public async Task StatusThatARealClusterSends_AnInjectedOne_AndAHiddenRequest_CauseNoHint()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Edition = Edition.Community });
        await server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/nodes", "Status": 501}""");

        foreach (var path in (string[])["/v1/quotas", "/v1/agent/servers", "/v1/nodes"])
        {
            Assert.Equal(501, (int)(await server.SendAsync("GET", path)).Status);
        }

        server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "1");
        await server.SendAsync("POST", "/v1/jobs/parse", "{}");

        Assert.Empty(await HintsOfAsync(server));
    }
}
