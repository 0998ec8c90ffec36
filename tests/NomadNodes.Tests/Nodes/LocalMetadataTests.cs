using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>The metadata of the server's own node, across a restart.</summary>
public sealed class LocalMetadataTests : IDisposable
{
    private readonly StorageDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Metadata_ThatWasSetAtRunTime_SurvivesARestart()
    {
        var first = await StartAsync("rack=r1", "team=a");
        await first.SendOkAsync("POST", "/v1/client/metadata", """{"Meta": {"rack": "r2", "team": null, "new": "x"}}""");
        await ManualCluster.AdvanceAsync(first, "7s");
        await first.DisposeAsync();

        var second = await StartAsync("rack=r1", "team=a", "later=b");
        var response = await second.SendOkAsync("GET", "/v1/client/metadata");
        var node = (await second.SendOkAsync("GET", "/v1/nodes?meta=true"))[0].GetProperty("ID").GetString()!;
        var meta = (await second.ReadNodeAsync(node)).GetProperty("Meta");
        await second.DisposeAsync();

        Assert.Equal(("r2", "x", "b"), (Text(meta, "rack"), Text(meta, "new"), Text(meta, "later")));
        Assert.False(meta.TryGetProperty("team", out _));
        Assert.Equal(("r2", "r1"), (Text(response.GetProperty("Dynamic"), "rack"), Text(response.GetProperty("Static"), "rack")));
    }

    private static string? Text(JsonElement map, string key) => map.GetProperty(key).GetString();

    private async Task<TestServer> StartAsync(params string[] meta)
    {
        var server = await TestServer.StartAsync(settings => settings with
        {
            Client = new ClientSettings { Enabled = true, Meta = meta },
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Data = new DataSettings { Directory = _directory.Path, Synchronous = Durability.Off },
        });
        // Ends when the node has registered.
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1s"}""");
        return server;
    }
}
