using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class FirstJobTests
{
    private readonly ManualTimeProvider _time = new();

    [Fact]
    public async Task FirstJob_GetsItsAllocation_AndLeavesTheClusterAsItIs()
    {
        await using var app = await StartAsync();
        var before = app.Cluster.Store.Current;
        var job = app.RunFirstJobAsync(_time);

        _time.Advance(FirstJob.LongestDelay);

        Assert.Equal(1, await job.WaitAsync(Timeouts.Long));
        Assert.Same(before, app.Cluster.Store.Current);
    }

    [Fact]
    public async Task FirstJob_Begins_AfterTheFirstResponse()
    {
        await using var app = await StartAsync();
        using var client = new HttpClient { BaseAddress = app.Address };
        var job = app.RunFirstJobAsync(_time);
        Assert.Equal(1, _time.ArmedTimers);

        await client.GetStringAsync("/v1/status/leader");

        Assert.Equal(1, await job.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task FirstJob_DoesNotWait_IfTheServerStops()
    {
        var app = await StartAsync();
        var job = app.RunFirstJobAsync(_time);

        await app.DisposeAsync();

        Assert.Equal(0, await job.WaitAsync(Timeouts.Long));
    }

    private static Task<ServerApp> StartAsync() => ServerApp.StartAsync(
        new ServerSettings { Http = new HttpSettings { Port = 0 }, Data = new DataSettings { Directory = "" } },
        log: _ => { });
}
