namespace NomadNodes.Tests.Emulator;

/// <summary>The clock stays while the server has yet to write the events of a stream.</summary>
public sealed class UnwrittenEventTests
{
    [Fact]
    public async Task Step_WaitsUntilTheLineIsWritten_UnlessTheClientHoldsItUp()
    {
        await using var server = await TroubledServer.StartAsync();
        using var stream = await server.FollowAsync();
        await server.AdvanceAsync(0);
        // The test takes the place of a slow writer. A stream with an index of the future begins with the latest line.
        using var follower = server.Control.Cluster.Store.Events.Follow(ulong.MaxValue, () => { });
        Assert.Equal(StepCalls.OnItsWay, await server.Control.ReasonToStayAsync(timeout: "100ms"));

        Assert.Empty((await follower.NextAsync())!.Events);
        Assert.NotEmpty((await follower.NextAsync())!.Events);
        Assert.Equal(StepCalls.OnItsWay, await server.Control.ReasonToStayAsync(timeout: "100ms"));

        follower.OnWriteBlocked();
        Assert.Equal("", await server.Control.ReasonToStayAsync(timeout: "1m"));

        var next = follower.NextAsync().AsTask();
        Assert.Equal("", await server.Control.ReasonToStayAsync(timeout: "1m"));
        follower.End();
        await next;
    }
}
