using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The explanation says what the service did, and what it waits for.</summary>
public sealed class ExplainedRequestTests : WarningTest
{
    [Fact]
    public async Task LastFiveSuccessfulWrites_AreListedWithTheirTimes()
    {
        foreach (var name in "abcdef")
        {
            await AdvanceAsync("1s");
            await Server.SendOkAsync("PUT", $"/v1/node/pool/{name}", $$"""{"Name": "{{name}}"}""");
        }

        await Server.SendAsync("DELETE", "/v1/node/pool/missing");
        await Server.SendOkAsync("POST", "/v1/search", """{"Prefix": "a", "Context": "all"}""");
        await Server.SendOkAsync("GET", "/v1/nodes");

        var lines = "bcdef".Select((name, at) => $@"  at 00:00:0{at + 2}: request \d+: PUT /v1/node/pool/{name}\n");
        Assert.Matches($@"successful writes of the service:\n{string.Concat(lines)}\S", await ExplainAsync());
    }

    [Theory]
    [InlineData("&wait=160s", "143s", 2, 1, false)]
    [InlineData("&wait=160s", "144s", 2, 1, true)]
    [InlineData("&wait=160s", "169s", 3, 1, true)]
    [InlineData("&wait=160s", "171s", 2, 1, false)]
    [InlineData("&wait=160s", "160s", 1, 1, false)]
    [InlineData("&wait=160s", "160s", 1, 3, false)]
    [InlineData("&wait=1h", "5m", 2, 1, true)]
    [InlineData("", "5m", 2, 2, true)]
    public async Task WatchesThatKeepTimingOut_GetTheRule_ButNoHint(string wait, string timeout, int rounds, int workers, bool isNamed)
    {
        await Server.SendOkAsync("PUT", "/_emulator/clock", """{"Waits": "real"}""");
        for (var round = 0; round < rounds; round++)
        {
            await CloseWatchesAsync($"/v1/node/pools?index=999{wait}", workers, () =>
            {
                // The hint tells overlapping queries by their real times.
                RealTime.Advance(TimeSpan.FromMilliseconds(1));
                return AdvanceAsync(timeout);
            });
            await AdvanceAsync("20s");
        }

        Assert.Equal(isNamed, (await ExplainAsync()).Contains("wait + wait/16:\n", StringComparison.Ordinal));
        Assert.Empty(await HintsAsync());
    }

    [Theory]
    [InlineData(0u, "waits for a change\n")]
    [InlineData(1u, "waits for a change, but its index is above the cluster's index")]
    public Task Watch_SaysWhetherItsIndexIsTooHigh(uint lead, string text) => CloseWatchesAsync(
        $"/v1/nodes?index={Server.Index + lead}", 1, async () => Assert.Contains(text, await ExplainAsync(), StringComparison.Ordinal));

    [Fact]
    public async Task JobWithAnUnknownAllocation_SaysSo()
    {
        await ManualCluster.RunAsync(Server, "web", "service", """ "Disconnect": {"LostAfter": 3600000000000}, """);
        foreach (var node in Nodes)
        {
            await Server.SendOkAsync("PUT", $"/_emulator/node/{node}/terminate");
        }

        await AdvanceAsync("5m");

        Assert.Matches(@"web: \d of 1 placed, but \d unknown, because the node does not respond; ", await ExplainAsync());
    }

    private async Task<string> ExplainAsync() =>
        (await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Text").GetString()!;
}
