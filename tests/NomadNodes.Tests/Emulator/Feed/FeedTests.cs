using System.Text.Json;

namespace NomadNodes.Tests.Emulator.Feed;

public sealed class FeedTests : ControlTest
{
    [Fact]
    public async Task Feed_BeginsWithTheWholeCluster()
    {
        await Server.RegisterAsync();

        using var feed = await FeedReader.OpenAsync(Server.Client);
        var line = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        Assert.Equal(ControlServer.NodeId, line.GetProperty("Nodes")[0].GetProperty("ID").GetString());
        Assert.Equal(Server.Index, line.GetProperty("Index").GetUInt64());
        Assert.Equal("enterprise", line.GetProperty("Cluster").GetProperty("Edition").GetString());
    }

    [Fact]
    public async Task Feed_SendsOnlyWhatHasChanged()
    {
        await Server.RegisterAsync();
        await Server.RegisterAsync(ControlServer.OtherId);
        using var feed = await FeedReader.OpenAsync(Server.Client);
        await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));

        await Server.ControlAsync("PUT", $"/_emulator/node/{ControlServer.OtherId}/silence", """{"Silent": true}""");
        var changed = await feed.ReadAsync(line => line.TryGetProperty("Nodes", out _));
        await Server.ControlAsync("DELETE", $"/_emulator/node/{ControlServer.NodeId}");
        var removed = await feed.ReadAsync(line => line.TryGetProperty("RemovedNodes", out _));

        var node = Assert.Single(changed.GetProperty("Nodes").EnumerateArray());
        Assert.True(node.GetProperty("Silent").GetBoolean());
        Assert.False(changed.TryGetProperty("Cluster", out _));
        Assert.Equal(ControlServer.NodeId, Assert.Single(removed.GetProperty("RemovedNodes").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task Feed_ShowsRequestsAndFaultRules()
    {
        using var feed = await FeedReader.OpenAsync(Server.Client);
        await Server.ControlAsync("POST", "/_emulator/faults", """{"Name": "busy", "Path": "/v1/nodes", "Status": 503}""");
        using var response = await Server.Client.GetAsync(new Uri("/v1/nodes?x=1", UriKind.Relative));

        var line = await feed.ReadAsync(line =>
            line.TryGetProperty("Requests", out var requests) && requests[0].TryGetProperty("Duration", out _));

        var request = line.GetProperty("Requests")[0];
        Assert.Equal(
            ("/v1/nodes?x=1", 503, "busy"),
            (request.GetProperty("Target").GetString(),
                request.GetProperty("Status").GetInt32(), request.GetProperty("Fault").GetString()));
    }

    /// <summary>Reads the lines of a feed until one of them meets a condition.</summary>
    private sealed class FeedReader(HttpResponseMessage response, StreamReader lines) : IDisposable
    {
        private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

        public static async Task<FeedReader> OpenAsync(HttpClient client)
        {
            var response = await client.GetAsync(new Uri("/_emulator/feed", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
            return new FeedReader(response, new StreamReader(await response.Content.ReadAsStreamAsync()));
        }

        public async Task<JsonElement> ReadAsync(Predicate<JsonElement> isWanted)
        {
            using var timeout = new CancellationTokenSource(MaxWait);
            while (await lines.ReadLineAsync(timeout.Token) is { } text)
            {
                var line = JsonSerializer.Deserialize<JsonElement>(text);
                if (isWanted(line))
                {
                    return line;
                }
            }

            throw new InvalidOperationException("The feed has ended.");
        }

        public void Dispose()
        {
            lines.Dispose();
            response.Dispose();
        }
    }
}
