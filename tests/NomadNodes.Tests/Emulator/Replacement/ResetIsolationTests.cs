using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Nothing of the previous test reaches through a reset.</summary>
public sealed class ResetIsolationTests : IAsyncLifetime
{
    private const string Pool = """{"Name": "earlier"}""";
    private const string Workers = "/v1/agent/schedulers/config";

    private readonly TestServer _server = new(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task DelayedWrite_Fails()
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Method": "WRITE", "Delay": "1h"}""");
        var write = _server.SendAsync("PUT", "/v1/node/pool/earlier", Pool);
        await _server.SendOkAsync("GET", "/_emulator/requests/wait");

        await ResetAsync();

        Assert.Equal((HttpStatusCode.InternalServerError, "No cluster leader"), await write);
        Assert.Equal(HttpStatusCode.NotFound, (await _server.SendAsync("GET", "/v1/node/pool/earlier")).Status);
        await _server.SendOkAsync("PUT", "/v1/node/pool/earlier", Pool);
    }

    [Fact]
    public async Task WriteWithASlowBody_Fails()
    {
        using var connection = new RawHttp(_server.Port);
        connection.SendText($"PUT /v1/node/pool/earlier HTTP/1.1\r\nHost: localhost\r\nContent-Length: {Pool.Length}\r\n\r\n");
        await _server.SendOkAsync("GET", "/_emulator/requests/wait");
        var index = _server.Index;

        await ResetAsync();
        connection.SendText(Pool);

        Assert.Equal(("No cluster leader", index), (connection.Receive("PUT").Text, _server.Index));
    }

    [Theory]
    [InlineData("/_emulator/reset")]
    [InlineData("/_emulator/snapshots/start/restore")]
    public async Task EarlierPolls_DoNotLetAStepAdvance(string replacement)
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/start");
        await _server.SendOkAsync("GET", "/v1/nodes");
        await _server.SendOkAsync("GET", "/v1/nodes");

        await _server.SendOkAsync("POST", replacement);
        var step = await _server.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "0s", "Pause": "0s"}""");

        Assert.False(step.GetProperty("Waiting").GetBoolean());
    }

    [Fact]
    public async Task SchedulerWorkers_AreThoseOfANewServer()
    {
        var initial = await _server.SendAsync("GET", Workers);
        await _server.SendOkAsync("PUT", Workers, """{"num_schedulers": 7, "enabled_schedulers": ["_core"]}""");

        await ResetAsync();

        Assert.Equal(initial, await _server.SendAsync("GET", Workers));
    }

    private Task<JsonElement> ResetAsync() => _server.SendOkAsync("POST", "/_emulator/reset");
}
