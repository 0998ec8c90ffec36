using System.Globalization;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

/// <summary>
/// Many clients at once. Each must get all that it would get alone. A round is one of the clients that follow, wait or read nothing at the
/// same time.
/// </summary>
public sealed class CrowdTests : IAsyncLifetime
{
    private const int Writers = 20;

    // Followers, watchers and writers connect at once, and macOS lets only 128 connections wait to be accepted.
    private readonly int _readers = TestRounds.Or(40);
    private readonly TestServer _server = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { MaxConnectionsPerServer = int.MaxValue })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        _client.BaseAddress = _server.App.Address;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _client.Dispose();
    }

    [Fact]
    public async Task Readers_SeeEveryWrite_WhileOthersReadNothing()
    {
        var unread = await Task.WhenAll(Enumerable.Range(0, _readers).Select(_ => OpenStreamAsync()));
        var followers = Enumerable.Range(0, _readers).Select(_ => FollowAsync()).ToList();
        var watchers = Enumerable.Range(0, _readers).Select(_ => WatchAsync()).ToList();

        var written = await Task.WhenAll(Enumerable.Range(0, Writers).Select(WriteAsync));

        Assert.All(await Task.WhenAll(watchers), seen => Assert.Equal(written.Order(), seen.Order()));
        // Streams give the writes in their order.
        Assert.All(await Task.WhenAll(followers), seen => Assert.Equal(written.Order(), seen));
        foreach (var stream in unread)
        {
            await stream.DisposeAsync();
        }
    }

    /// <summary>Registers a node and returns the index of the write.</summary>
    private async Task<ulong> WriteAsync(int number)
    {
        using var response = await _client.PutAsJsonAsync("/_emulator/nodes", new[] { new { Name = $"node-{number}" } });
        return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("Index").GetUInt64();
    }

    /// <summary>Waits for changes of the list until it has all nodes, and returns their indexes.</summary>
    private async Task<List<ulong>> WatchAsync()
    {
        for (var index = 0UL; ;)
        {
            using var response = await _client.GetAsync($"/v1/nodes?index={index}");
            index = ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
            var nodes = (await response.Content.ReadFromJsonAsync<List<JsonElement>>())!;
            if (nodes.Count == Writers)
            {
                return nodes.ConvertAll(node => node.GetProperty("CreateIndex").GetUInt64());
            }
        }
    }

    /// <summary>Reads events until there is one of each node, and returns their indexes.</summary>
    private async Task<List<ulong>> FollowAsync()
    {
        using var reader = new StreamReader(await OpenStreamAsync());
        var seen = new List<ulong>();
        while (seen.Count < Writers)
        {
            var line = JsonSerializer.Deserialize<JsonElement>((await reader.ReadLineAsync())!);
            if (line.TryGetProperty("Events", out var events))
            {
                seen.AddRange(events.EnumerateArray().Select(one => one.GetProperty("Index").GetUInt64()));
            }
        }

        return seen;
    }

    private Task<Stream> OpenStreamAsync() => _client.GetStreamAsync("/v1/event/stream?topic=Node&index=1");
}
