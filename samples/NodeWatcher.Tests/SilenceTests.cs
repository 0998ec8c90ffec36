using NomadNodes.Settings;
using NomadNodes.Testing;

namespace NodeWatcher.Tests;

/// <summary>The watcher neither stops nor spins while the cluster has nothing to report.</summary>
public sealed class SilenceTests
{
    [Fact]
    public async Task Watcher_AsksAgain_AfterATimeout()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Delay = TimeSpan.FromHours(24) });
        using var client = nomad.CreateClient();
        client.Timeout = TimeSpan.FromMilliseconds(300);

        await WatchUntilAsync(client, nomad.Requests.WaitForAsync("GET", "/v1/nodes", count: 2));
    }

    [Fact]
    public async Task Watcher_Blocks_BeforeTheFirstNodeJoins()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();

        await WatchUntilAsync(client, nomad.Requests.WaitForWatchersAsync("/v1/nodes"));

        await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 2);
    }

    private static async Task WatchUntilAsync(HttpClient client, Task expected)
    {
        using var stop = new CancellationTokenSource();
        var watching = new Watcher(client, TimeSpan.FromMinutes(1), TimeSpan.FromMilliseconds(20)).WatchAsync(_ => { }, stop.Token);
        var first = await Task.WhenAny(watching, expected);
        await stop.CancelAsync();
        await first;
    }
}
