using System.Net;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class WarningControlTests : WarningTest
{
    private const string Check = "/_emulator/warnings/check";
    private const string Mistake = "/v1/nodes?per-page=1";

    [Theory]
    [InlineData("POST", "/_emulator/reset", null, 0)]
    [InlineData("DELETE", "/_emulator/history", null, 0)]
    [InlineData("DELETE", "/_emulator/requests", null, 1)]
    [InlineData("PUT", "/_emulator/state", "{}", 1)]
    [InlineData("POST", "/_emulator/snapshots/saved/restore", null, 1)]
    [InlineData("POST", "/_emulator/snapshots/saved/restore", """{"AsNomad": true}""", 1)]
    public async Task Warnings_CoverTheTimeOfTheHistory(string method, string call, string? body, int remaining)
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await Server.SendOkAsync("GET", Mistake);

        await Server.SendOkAsync(method, call, body);

        Assert.Equal(remaining, (await WarningsAsync()).Length);
        await Server.SendOkAsync("GET", Mistake);
        Assert.Equal((remaining + 1, 2 - remaining), ((await SingleAsync("ignored-parameter")).Count, Log.Count));
    }

    [Fact]
    public async Task Warnings_OutliveARestart()
    {
        var directory = Directory.CreateTempSubdirectory("nomadnodes-test-");
        try
        {
            await using var server = await TestServer.StartAsync(
                settings => settings with { Data = new DataSettings { Directory = directory.FullName } });
            await server.SendOkAsync("GET", Mistake);

            await server.RestartAsync();
            await server.SendOkAsync("GET", Mistake);

            Assert.Equal(2, Assert.Single(await WarningsOfAsync(server)).Count);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task EachCluster_HasItsOwnWarnings()
    {
        await Server.SendOkAsync("POST", "/_emulator/clusters/other");
        Server.Client.DefaultRequestHeaders.Host = "other.localhost";
        await Server.SendOkAsync("GET", Mistake);
        Assert.Single(await WarningsAsync());

        Server.Client.DefaultRequestHeaders.Host = null;

        Assert.Empty(await WarningsAsync());
        Assert.Contains("In the cluster other: Nomad ignores", Assert.Single(Log), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_FailsWithTheTexts_UnlessTheirKindsAreAllowed()
    {
        await Server.SendOkAsync("GET", Check);
        await Server.SendOkAsync("GET", Mistake);
        await Server.SendOkAsync("GET", Mistake);

        Assert.Equal(
            [
                "Expected no warnings and no hints, but found 1:",
                "ignored-parameter (2 times): Nomad ignores the parameter 'per-page'. "
                    + $"First request: GET {Mistake}. Did you mean per_page?",
            ],
            await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", $"{Check}?allow=busy-loop"));
        await Server.SendOkAsync("GET", $"{Check}?allow=busy-loop,ignored-parameter");
    }

    [Theory]
    [InlineData("allow=busyloop", "Did you mean busy-loop?")]
    [InlineData("alow=busy-loop", "alow: is not a known parameter. Did you mean allow? The parameters are allow, hints.")]
    [InlineData("except=busy-loop", "except: is not a known parameter. The parameters are allow, hints.")]
    [InlineData("namespace=team", "namespace: is not a known parameter. The parameters are allow, hints.")]
    [InlineData("hints=yes", "hints: 'yes' is not true or false.")]
    public async Task Check_RejectsUnknownNames(string query, string error) => Assert.EndsWith(
        error, Assert.Single(await Server.ErrorsAsync(HttpStatusCode.BadRequest, "GET", $"{Check}?{query}")), StringComparison.Ordinal);
}
