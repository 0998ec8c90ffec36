using NomadNodes.Settings;

namespace NomadNodes.Tests.Hosting;

public sealed class FirstJobTests
{
    [Fact]
    public async Task FirstJob_GetsItsAllocation_AndLeavesTheClusterAsItIs()
    {
        await using var app = await ServerApp.StartAsync(
            new ServerSettings { Http = new HttpSettings { Port = 0 }, Data = new DataSettings { Directory = "" } },
            log: _ => { });
        var before = app.Cluster.Store.Current;

        Assert.Equal(1, await app.RunFirstJobAsync());

        Assert.Same(before, app.Cluster.Store.Current);
    }
}
