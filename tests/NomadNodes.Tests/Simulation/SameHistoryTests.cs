using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// With a manual clock and a seed, the same requests get the same responses, without a pause or an advance between them. A round is one
/// random history that is played twice and compared, or one restore of a snapshot.
/// </summary>
public sealed class SameHistoryTests : IAsyncLifetime
{
    private const int Requests = 60;

    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TestServer.StartAsync(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { Seed = 7, Jitter = 0.5 },
    });

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData(5)]
    [InlineData(50, Traits = ["Level", "Release"])]
    public async Task SameRequests_GetTheSameResponses(int rounds)
    {
        foreach (var seed in Histories.Seeds(rounds))
        {
            // At the same time: each disturbs the speed of the other.
            var histories = await Task.WhenAll(PlayAsync("one", seed), PlayAsync("other", seed));

            foreach (var (one, other) in histories[0].Zip(histories[1]))
            {
                Assert.True(one == other, $"History {seed} differs.\n{Difference(one, other)}");
            }
        }
    }

    [Theory]
    [InlineData(5)]
    [InlineData(50, Traits = ["Level", "Release"])]
    public async Task Restore_GivesTheSameStateAfterAnAdvance_EachTime(int rounds)
    {
        using var client = await ClientOfAsync("restored");
        await new HttpHistory(client, 4).PlayAsync(200);
        using var saved = await client.PutAsync("/_emulator/snapshots/again", null);
        var expected = await AgainAsync(client);

        foreach (var i in Histories.Seeds(rounds))
        {
            var state = await AgainAsync(client);
            Assert.True(expected == state, $"Restore {i} differs.\n{Difference(expected, state)}");
        }
    }

    [Fact]
    public async Task GarbageCollection_IsDone_WhenItsResponseComes()
    {
        // So many that the collection would take longer than the response.
        var nodes = Enumerable.Range(0, 1_000).Select(i => $$"""{"Name": "node-{{i}}", "Status": "down"}""");
        await _server.SendOkAsync("PUT", "/_emulator/nodes", $"[{string.Join(',', nodes)}]");
        Assert.Equal(1_000, _server.App.NodeCount);

        await _server.SendAsync("PUT", "/v1/system/gc");

        Assert.Equal(0, _server.App.NodeCount);
    }

    private static async Task<string> AgainAsync(HttpClient client)
    {
        using var restored = await client.PostAsync("/_emulator/snapshots/again/restore", null);
        using var advanced = await client.PostAsync("/_emulator/clock/advance", new StringContent("""{"By":"30s"}"""));
        Assert.True(advanced.IsSuccessStatusCode);
        return await client.GetStringAsync("/_emulator/state");
    }

    private async Task<List<string>> PlayAsync(string cluster, int seed)
    {
        using var client = await ClientOfAsync(cluster);
        var hosted = _server.App.Clusters.Find(cluster)!.Cluster;
        var clock = hosted.Get<SimulatedClock>();
        var history = new HttpHistory(client, seed, () => SettledState.Check(hosted.Store.Current, clock.GetUtcNow()));
        await history.PlayAsync(Requests);
        using var removed = await _server.Client.DeleteAsync($"/_emulator/clusters/{cluster}");
        Assert.True(removed.IsSuccessStatusCode);
        return history.Transcript;
    }

    private async Task<HttpClient> ClientOfAsync(string cluster)
    {
        await _server.SendOkAsync("POST", $"/_emulator/clusters/{cluster}", "{}");
        var client = new HttpClient { BaseAddress = _server.App.Address };
        client.DefaultRequestHeaders.Add("X-Emulator-Cluster", cluster);
        return client;
    }

    private static string Difference(string one, string other)
    {
        var at = one.Zip(other).TakeWhile(pair => pair.First == pair.Second).Count();
        var request = one[..Math.Min(one.IndexOf('\n', StringComparison.Ordinal) is var end and > 0 ? end : 0, 300)];
        return $"{request}\n… {Around(one, at)}\n… {Around(other, at)}";
    }

    private static string Around(string text, int at) => text[Math.Max(0, at - 150)..Math.Min(text.Length, at + 150)];
}
