using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A lag and a lost quorum begin and end at different times.</summary>
public sealed class OverlappingConditionsTests : IAsyncLifetime
{
    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task ReadWithoutStale_SeesTheWritesDuringALag_AfterTheQuorumIsLost()
    {
        await _server.SetAsync("""{"Lagging": true}""");
        await _server.SetStatusAsync("down");
        await _server.SetAsync("""{"Lagging": true, "NoQuorum": true, "Gradual": true}""");
        await _server.SetStatusAsync("disconnected");

        Assert.Equal("down", (await _server.GetAsync("/v1/nodes")).NodeStatus);
        Assert.Equal("ready", (await _server.GetAsync("/v1/nodes?stale")).NodeStatus);
    }

    [Fact]
    public async Task WatcherWithoutStale_Wakes_WhenTheQuorumReturnsDuringALag()
    {
        var (consistent, stale) = (await _server.WatchAsync(), await _server.WatchAsync("&stale"));
        await _server.SetAsync("""{"Lagging": true, "NoQuorum": true}""");
        await _server.SetStatusAsync("down");
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<BlockedReaders>().CountResting() == 2);

        await _server.SetAsync("""{"Lagging": true}""");

        Assert.Equal("down", (await consistent.WaitAsync(Timeouts.Long)).NodeStatus);
        Assert.False(stale.IsCompleted);
        await _server.SetAsync("{}");
        Assert.Equal("down", (await stale.WaitAsync(Timeouts.Long)).NodeStatus);
    }

    [Fact]
    public async Task Watcher_HasSeenEveryChange_IfItBeginsAtTheCurrentIndexDuringALag()
    {
        await _server.SetAsync("""{"Lagging": true}""");
        var stale = await _server.WatchAsync("&stale");

        Assert.Equal(200, (await _server.GetAsync("/_emulator/requests/watchers")).Status);
        await _server.SetAsync("{}");
        await _server.SetStatusAsync("down");
        Assert.Equal("down", (await stale.WaitAsync(Timeouts.Long)).NodeStatus);
    }

    [Fact]
    public async Task Watcher_HasNotSeenEveryChange_IfALagKeepsOneOfItsOwnFromIt()
    {
        var stale = await _server.WatchAsync("&stale");
        await _server.SetAsync("""{"Lagging": true}""");
        await _server.Control.SendOkAsync("PUT", "/v1/node/pool/other", """{"Name": "other"}""");
        await _server.Control.SendOkAsync("GET", "/_emulator/requests/watchers");

        await _server.SetStatusAsync("down");
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<BlockedReaders>().CountResting() == 1);

        Assert.Equal(408, (await _server.GetAsync("/_emulator/requests/watchers?timeout=1ms")).Status);
        await _server.SetAsync("{}");
        Assert.Equal("down", (await stale.WaitAsync(Timeouts.Long)).NodeStatus);
    }
}
