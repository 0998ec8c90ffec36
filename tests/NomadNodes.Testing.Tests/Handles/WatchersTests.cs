using System.Globalization;
using System.Text.Json;
using NomadNodes.Testing.Tests.Support;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>
/// Waiting for clients that watch with blocking queries. A round adds a node, and waits for the client that watches the nodes.
/// </summary>
public sealed class WatchersTests
{
    [Fact]
    public async Task WaitForWatchersAsync_ReturnsWhenTheWatcherKnowsEveryChange()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var watcher = new NodeWatcher(nomad.CreateClient());
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes");

        for (var round = 1; round <= TestRounds.Or(20); round++)
        {
            await nomad.Nodes.AddAsync();
            await nomad.Requests.WaitForWatchersAsync("/v1/nodes");

            Assert.Equal(round, watcher.Count);
        }
    }

    [Fact]
    public async Task WaitForWatchersAsync_WaitsForSeveral_AndIgnoresOtherPathsAndHandles()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Nodes.AddAsync();
        await using var first = new NodeWatcher(nomad.CreateClient());
        _ = nomad.Nodes.WaitForAllAsync(nodes => nodes.Count == 2);

        var error =
            await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Requests.WaitForWatchersAsync("/v1/nodes", 2, Timeouts.Short));
        await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Requests.WaitForWatchersAsync("/v1/jobs", 1, TimeSpan.FromMilliseconds(1)));
        await using var second = new NodeWatcher(nomad.CreateClient());
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes", 2);

        Assert.Contains(
            "1 of 2 clients had seen the present state and waited for changes within 1s.",
            error.Message,
            StringComparison.Ordinal);
        Assert.Equal((1, 1), (first.Count, second.Count));
    }

    /// <summary>A service that watches nodes: it sends a query after each change and stores the last response.</summary>
    private sealed class NodeWatcher : IAsyncDisposable
    {
        private readonly HttpClient _client;
        private readonly CancellationTokenSource _end = new();
        private readonly Task _watching;

        public NodeWatcher(HttpClient client)
        {
            _client = client;
            _watching = WatchAsync();
        }

        public int Count { get; private set; }

        public async ValueTask DisposeAsync()
        {
            await _end.CancelAsync();
            await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _client.Dispose();
            _end.Dispose();
        }

        private async Task WatchAsync()
        {
            var index = 0UL;
            while (true)
            {
                using var response = await _client.GetAsync(new Uri($"/v1/nodes?index={index}", UriKind.Relative), _end.Token);
                var nodes = JsonSerializer.Deserialize<JsonElement>(await response.Content.ReadAsStringAsync(_end.Token));
                // A service that is slow to take a change in.
                await Task.Yield();
                Count = nodes.GetArrayLength();
                // An empty table has the index 0, which would not wait.
                index = Math.Max(1, ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture));
            }
        }
    }
}
