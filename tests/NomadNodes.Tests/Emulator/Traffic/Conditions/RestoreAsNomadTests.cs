using System.Text.Json;

namespace NomadNodes.Tests.Emulator;

public sealed class RestoreAsNomadTests : IAsyncLifetime
{
    private TroubledServer _server = null!;
    private Reply _saved = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await TroubledServer.StartAsync();
        _saved = await _server.GetAsync("/v1/nodes");
        await _server.Control.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await _server.SetStatusAsync("down");
        await _server.SendAsync("PUT", "/v1/node/pool/late", """{"Name": "late"}""");
    }

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task IndexGoesBack_AndAQueryThatWaitsGetsTheNextWrite()
    {
        var highest = _server.Control.Index;
        using var stream = await Support.RawStream.OpenAsync(_server.Port, "?topic=Job");
        var (brief, patient) = (await _server.WatchAsync("&wait=10s"), await _server.WatchAsync());

        await RestoreAsync("""{"AsNomad": true}""");
        var (nodes, pools) = (await _server.GetAsync("/v1/nodes"), await _server.GetAsync("/v1/node/pools"));
        await _server.AdvanceAsync(11);
        Assert.Equal(_saved.Index, (await brief).Index);
        var write = await WriteAsync();

        Assert.Equal((_saved.Text, _saved.Index, 1UL), (nodes.Text, nodes.Index, pools.Index));
        Assert.Equal((highest + 1, highest + 1), (write.Index, (await patient).Index));
        Assert.Equal(("{}", null), (await stream.NextLineAsync(), await stream.NextLineAsync()));
        var real = Observations.Read("restore").GetProperty("after the restore").GetProperty("leader /v1/node/pools").GetProperty("body");
        Assert.Contains($"\"Hash\":\"{pools.Json[0].GetProperty("Hash")}\"", real.GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task NoIndexIsUsedTwice_EvenAfterAnExactRestore()
    {
        var highest = _server.Control.Index;
        await RestoreAsync(null);
        var repeated = await WriteAsync();

        await RestoreAsync("""{"AsNomad": true}""");

        Assert.True(repeated.Index <= highest);
        Assert.Equal(highest + 1, (await WriteAsync()).Index);
    }

    [Fact]
    public async Task ClockAndAgents_GoOn()
    {
        await _server.AdvanceAsync(60);
        await _server.Control.SendOkAsync("PUT", $"/_emulator/node/{TroubledServer.Node}/silence", """{"Silent": true}""");
        var now = (await _server.GetAsync("/_emulator/clock")).Json.GetProperty("Now").GetString();

        await RestoreAsync("""{"AsNomad": true}""");

        Assert.Equal(now, (await _server.GetAsync("/_emulator/clock")).Json.GetProperty("Now").GetString());
        await _server.AdvanceAsync(60);
        Assert.Equal("down", (await _server.GetAsync("/v1/nodes")).NodeStatus);
    }

    private Task<JsonElement> RestoreAsync(string? body) =>
        _server.Control.SendOkAsync("POST", "/_emulator/snapshots/saved/restore", body);

    private Task<Reply> WriteAsync() => _server.SendAsync("PUT", $"/v1/node/{TroubledServer.Node}/eligibility", TroubledServer.Ineligible);
}
