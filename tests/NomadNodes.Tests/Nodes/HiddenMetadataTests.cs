using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>Static metadata of a node that a dynamic value replaces or removes.</summary>
public sealed class HiddenMetadataTests : IDisposable
{
    private const string Id = "f7476465-4d6e-c0de-26d0-e383c49be941";
    private const string MetadataPath = "/v1/client/metadata?node_id=" + Id;

    private readonly StorageDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task HiddenValues_SurviveARestart()
    {
        var first = await StartAsync();
        await HideAsync(first);
        await first.DisposeAsync();

        var second = await StartAsync();
        await AssertLayersAsync(second);
        await second.DisposeAsync();
    }

    [Fact]
    public async Task HiddenValues_SurviveAnExportAndASnapshot()
    {
        var server = await StartAsync();
        await HideAsync(server);
        var exported = await server.SendOkAsync("GET", "/_emulator/state?secrets=true");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/hidden");

        await server.SendOkAsync("PUT", "/_emulator/state", exported.GetRawText());
        await AssertLayersAsync(server);
        await server.SendOkAsync("POST", "/_emulator/snapshots/hidden/restore");
        await AssertLayersAsync(server);
        await server.DisposeAsync();
    }

    private static async Task HideAsync(TestServer server)
    {
        await server.SendOkAsync(
            "PUT", "/_emulator/nodes", $$$"""{"ID": "{{{Id}}}", "Status": "ready", "Meta": {"a": "1", "b": "2", "c": "3"}}""");
        await server.SendOkAsync("POST", MetadataPath, """{"Meta": {"a": "moved", "b": null, "d": "new"}}""");
    }

    private static async Task AssertLayersAsync(TestServer server)
    {
        var layers = await server.SendOkAsync("GET", MetadataPath);
        Assert.Equal(["a=1", "b=2", "c=3"], Pairs("Static"));
        Assert.Equal(["a=moved", "c=3", "d=new"], Pairs("Meta"));
        Assert.DoesNotContain("HiddenMeta", (await server.ReadNodeAsync(Id)).GetRawText(), StringComparison.Ordinal);

        IEnumerable<string> Pairs(string layer) =>
            layers.GetProperty(layer).EnumerateObject().Select(pair => $"{pair.Name}={pair.Value}").Order(StringComparer.Ordinal);
    }

    private Task<TestServer> StartAsync() => TestServer.StartAsync(settings => settings with
    {
        Data = new DataSettings { Directory = _directory.Path, Synchronous = Durability.Off },
    });
}
