namespace NomadNodes.Tests.Emulator;

/// <summary>The clock stays while the server has yet to write the events of a stream.</summary>
public sealed class UnwrittenEventTests
{
    private const string OnItsWay = "A response is on its way to the service.";

    [Fact]
    public async Task Step_WaitsUntilTheLineIsWritten_UnlessTheClientHoldsItUp()
    {
        await using var server = await TroubledServer.StartAsync();
        using var stream = await server.FollowAsync();
        await server.AdvanceAsync(0);
        // The test takes the place of a slow writer. A stream with an index of the future begins with the latest line.
        using var follower = server.Control.Cluster.Store.Events.Follow(ulong.MaxValue, () => { });
        Assert.Equal(OnItsWay, await ReasonToStayAsync(server, timeout: "100ms"));

        Assert.Empty((await follower.NextAsync())!.Events);
        Assert.NotEmpty((await follower.NextAsync())!.Events);
        Assert.Equal(OnItsWay, await ReasonToStayAsync(server, timeout: "100ms"));

        follower.OnWriteBlocked();
        Assert.Equal("", await ReasonToStayAsync(server, timeout: "1m"));

        var next = follower.NextAsync().AsTask();
        Assert.Equal("", await ReasonToStayAsync(server, timeout: "1m"));
        follower.End();
        await next;
    }

    private static async Task<string?> ReasonToStayAsync(TroubledServer server, string timeout)
    {
        var step = $$"""{"By": "0s", "Pause": "0s", "Timeout": "{{timeout}}"}""";
        return (await server.Control.SendOkAsync("POST", "/_emulator/clock/step", step)).GetProperty("Reason").GetString();
    }
}
