using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>Metadata that a client has accepted, and that its node does not show yet.</summary>
public sealed class WaitingMetadataTests : IAsyncLifetime
{
    private const string Metadata = $"/v1/client/metadata?node_id={TestServer.NodeId}";
    private const string Before = "changed=old hidden=1 removed=old replaced=2";
    private const string After = "added=new changed=new replaced=new";

    private readonly StorageDirectory _directory = new();
    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        await StartAsync();
        await _server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Meta": {"hidden": "1", "replaced": "2"} }""");
        await ApplyAsTestAsync(new() { ["changed"] = "old", ["removed"] = "old" });
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("new process")]
    [InlineData("restart")]
    [InlineData("import")]
    [InlineData("import without secrets")]
    [InlineData("import on another server")]
    [InlineData("snapshot")]
    public async Task Change_Outlasts(string step)
    {
        await ApplyAsServiceAsync();
        var layers = await LayersAsync();

        await TakeAsync(step);

        Assert.Equal((layers, Before), (await LayersAsync(), await MetaAfterAsync("6s")));
        Assert.Equal((After, layers), (await MetaAfterAsync("1s"), await LayersAsync()));
        var index = _server.Index;
        await TakeAsync("new process");
        Assert.Equal((After, layers, index), (await MetaAfterAsync("10s"), await LayersAsync(), _server.Index));
    }

    [Fact]
    public async Task LoadOfASavedState_NamesTheNodeAndTheKeys_ThatWait()
    {
        await ApplyAsServiceAsync();
        var state = await _server.SendOkAsync("GET", "/_emulator/state?secrets=true");

        var response = await _server.SendOkAsync("PUT", "/_emulator/state", state.GetRawText());

        Assert.Contains(
            $"'{(await _server.ReadNodeAsync()).GetProperty("Name")}' (added, changed, hidden, removed, replaced).",
            Assert.Single(response.GetProperty("Warnings").EnumerateArray()).GetString(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/_emulator/state")]
    [InlineData("/_emulator/nodes")]
    public async Task EditedMetaOfASeed_WinsOverDynamicMeta(string path)
    {
        var response = await _server.SendOkAsync("PUT", path, $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Meta": {"added": "new", "changed": "new", "same": "1"},
              "DynamicMeta": {"added": null, "changed": "old", "deleted": "old", "hiding": "old", "same": "1"},
              "HiddenMeta": {"added": "static", "hiding": "static"} }]}
            """);

        Assert.False(response.TryGetProperty("Warnings", out _));
        Assert.Equal("added=new changed=new same=1", await MetaAfterAsync("1m"));
        Assert.Equal(
            "Dynamic: added=new changed=new hiding= same=1; Meta: added=new changed=new same=1; Static: added=static hiding=static",
            await LayersAsync());
    }

    [Fact]
    public async Task Change_StaysStored_ThroughARestoreAsNomad()
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
        await ApplyAsServiceAsync();

        await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore", """{"AsNomad": true}""");
        await TakeAsync("new process");

        Assert.Equal((Before, After), (await MetaAfterAsync("6s"), await MetaAfterAsync("1s")));
    }

    [Fact]
    public async Task Change_ShowsNowhere_WhileItWaits()
    {
        var before = await ReadAllAsync();

        await ApplyAsServiceAsync();

        Assert.Equal(before, await ReadAllAsync());

        async Task<(ulong, string, string)> ReadAllAsync() => (
            _server.Index,
            (await _server.ReadNodeAsync()).GetRawText(),
            (await _server.SendOkAsync("GET", "/_emulator/history")).GetRawText());
    }

    [Fact]
    public async Task Change_OfAMachineThatIsOff_ArrivesWithItsStart()
    {
        await ApplyAsServiceAsync();
        await _server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": true}""");
        await MetaAfterAsync("1m");
        await TakeAsync("new process");
        Assert.Equal(Before, await MetaAfterAsync("1m"));

        await _server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": false}""");

        Assert.Equal(After, await MetaAfterAsync("0s"));
    }

    [Fact]
    public async Task ChangeOfTheTest_IsOnTheNodeAtOnce_AndThatOfTheServiceGoesOnWaiting()
    {
        await ApplyAsServiceAsync();
        await MetaAfterAsync("2s");

        await ApplyAsTestAsync(new() { ["changed"] = null, ["keep"] = "true" });

        Assert.Equal("hidden=1 keep=true removed=old replaced=2", await MetaAfterAsync("0s"));
        Assert.Equal("hidden=1 keep=true removed=old replaced=2", await MetaAfterAsync("4s"));
        Assert.Equal("added=new keep=true replaced=new", await MetaAfterAsync("1s"));
    }

    [Fact]
    public async Task StatedDelay_AlsoAppliesToTheTest()
    {
        await _server.DisposeAsync();
        await StartAsync(TimeSpan.FromSeconds(30));

        await ApplyAsTestAsync(new() { ["keep"] = "true" });

        Assert.Equal(Before, await MetaAfterAsync("29s"));
        Assert.Contains("keep=true", await MetaAfterAsync("1s"), StringComparison.Ordinal);
    }

    private static string Pairs(JsonElement map) =>
        string.Join(' ', map.EnumerateObject().Select(pair => $"{pair.Name}={pair.Value}").Order(StringComparer.Ordinal));

    private async Task StartAsync(TimeSpan? metaDelay = null) => _server = await TestServer.StartAsync(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Data = new DataSettings { Directory = _directory.Path, Synchronous = Durability.Off },
        Simulation = new SimulationSettings { MetaDelay = metaDelay },
    });

    private async Task TakeAsync(string step)
    {
        switch (step)
        {
            case "new process":
                await _server.DisposeAsync();
                await StartAsync();
                break;
            case "restart":
                await _server.RestartAsync();
                break;
            case "snapshot":
                await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
                await MetaAfterAsync("1m");
                await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore");
                break;
            default:
                var query = step == "import without secrets" ? "" : "?secrets=true";
                var state = await _server.SendOkAsync("GET", $"/_emulator/state{query}");
                if (step == "import on another server")
                {
                    await _server.SendOkAsync("POST", "/_emulator/reset");
                    await TakeAsync("new process");
                }

                await _server.SendOkAsync("PUT", "/_emulator/state", state.GetRawText());
                break;
        }
    }

    private Task<JsonElement> ApplyAsServiceAsync() => _server.SendOkAsync(
        "POST", Metadata, """{"Meta": {"added": "new", "changed": "new", "removed": null, "hidden": null, "replaced": "new"}}""");

    private async Task ApplyAsTestAsync(Dictionary<string, string?> meta)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Metadata) { Content = JsonContent.Create(new { Meta = meta }) };
        request.Headers.Add("X-Emulator-Unseen", "true");
        using var response = await _server.Client.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }

    private async Task<string> LayersAsync()
    {
        var layers = await _server.SendOkAsync("GET", Metadata);
        return string.Join("; ", layers.EnumerateObject().Select(layer => $"{layer.Name}: {Pairs(layer.Value)}"));
    }

    private async Task<string> MetaAfterAsync(string time)
    {
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");
        return Pairs((await _server.ReadNodeAsync()).GetProperty("Meta"));
    }
}
