using NomadNodes.Events;
using NomadNodes.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>With virtual waits, the empty lines of an event stream follow the cluster's clock.</summary>
public sealed class EmptyLineTests
{
    [Fact]
    public async Task Line_IsSent_AtTheFirstStopAfterItsTime_AndIsNoEvent()
    {
        await using var server = await TroubledServer.StartAsync();
        var (clock, lines) = (server.Control.Cluster.Get<SimulatedClock>(), server.Control.Cluster.Get<IHeartbeatClock>());
        var next = clock.NextDue;
        using var stream = await server.FollowAsync();
        Assert.Equal(next, clock.NextDue);

        await server.AdvanceAsync(29);
        Assert.Equal(0, lines.Count);

        await server.AdvanceAsync(100);
        Assert.Equal(1, lines.Count);
        Assert.Equal("{}", await stream.NextLineAsync().WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Lines_DoNotFollowTheClock_WithRealWaits()
    {
        await using var server = await TroubledServer.StartAsync();
        await server.Control.SendOkAsync("PUT", "/_emulator/clock", """{"Waits": "real"}""");
        using var stream = await server.FollowAsync();

        await server.AdvanceAsync(100);

        Assert.Equal(0, server.Control.Cluster.Get<IHeartbeatClock>().Count);
    }

    [Fact]
    public async Task Lines_End_WithTheirStream()
    {
        await using var server = await TroubledServer.StartAsync();
        (await server.FollowAsync()).Dispose();
        await Timeouts.WaitUntilAsync(() => server.Control.Cluster.Store.Events.Followers == 0);

        await server.AdvanceAsync(100);

        Assert.Equal(0, server.Control.Cluster.Get<IHeartbeatClock>().Count);
    }
}
