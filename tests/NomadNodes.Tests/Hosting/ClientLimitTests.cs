using System.Net;
using System.Net.Sockets;
using System.Text;
using NomadNodes.Emulator.Requests;
using NomadNodes.State;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class ClientLimitTests : IAsyncLifetime
{
    private const string Read = "GET /v1/nodes HTTP/1.1\r\nHost: localhost\r\n\r\n";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync(
        change: settings => settings with { Http = settings.Http with { MaxConnectionsPerClient = 2 } });

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("connection 101", Read)]
    [InlineData("connection 101, nothing sent", "")]
    public async Task ExcessConnection_GetsTheBytesOfARealServer(string observation, string request)
    {
        using var idle = new RawHttp(_server.Port);
        using var blocked = await _server.WatchRawAsync();

        Assert.Equal(Observations.Read("limit").GetProperty(observation).GetProperty("bytes").GetString(), await ExchangeAsync(request));
        Assert.Equal(200, idle.Send("GET /v1/nodes").Status);
        Assert.Equal(request.Length > 0 ? 1 : 0, (await _server.JournalAsync("?status=429&path=/v1/nodes")).Length);
    }

    [Fact]
    public async Task ControlCallsAndEventStreams_DoNotCount_AndAreNotRejected()
    {
        using var stream = await _server.FollowAsync();
        using var first = await _server.WatchRawAsync();
        using var second = await _server.WatchRawAsync();

        Assert.Equal(200, RawHttp.Exchange(_server.Port, "GET /_emulator/health").Status);
        Assert.Equal(200, RawHttp.Exchange(_server.Port, "GET /v1/nodes", "X-Emulator-Unseen: true").Status);
        Assert.Equal(429, RawHttp.Exchange(_server.Port, "GET /v1/nodes").Status);
    }

    [Fact]
    public async Task BlockingQuery_ThatItsClientHasClosed_CountsUntilItEnds()
    {
        (await _server.WatchRawAsync()).Dispose();
        (await _server.WatchRawAsync()).Dispose();
        var readers = _server.Control.App.Cluster.Get<BlockedReaders>();
        await Timeouts.WaitUntilAsync(() => readers.WaitForReadersAsync(_ => true, 0, default).Result.Count == 0);

        Assert.Equal(429, RawHttp.Exchange(_server.Port, "GET /v1/nodes").Status);
        await _server.AdvanceAsync(400);
        await Timeouts.WaitUntilAsync(() => RawHttp.Exchange(_server.Port, "GET /v1/nodes").Status == 200);
    }

    [Fact]
    public async Task BlockingQuery_ThatItsClientHasClosed_HasEndedForTheJournal_AndCausesItsHint()
    {
        await using var server = await TroubledServer.StartAsync(
            change: settings => settings with { Http = settings.Http with { MaxConnectionsPerClient = 100 } });
        var open = server.Control.Cluster.Get<OpenRequests>();
        for (var i = 0; i < 3; i++)
        {
            (await server.WatchRawAsync()).Dispose();
            await Timeouts.WaitUntilAsync(() => open.Begun == open.Ended);
        }

        var hint = Assert.Single(await WarningTest.HintsOfAsync(server.Control));
        Assert.Contains("on purpose, add abandoned-query to the allow", hint.Text, StringComparison.Ordinal);
        Assert.Equal(3, server.Control.Cluster.Get<BlockedReaders>().Count);
        Assert.Empty(await server.JournalAsync("?pending=true"));
        var interrupt = await server.Control.SendOkAsync("POST", "/_emulator/requests/interrupt");
        Assert.Equal(0, interrupt.GetProperty("Interrupted").GetInt32());
        Assert.DoesNotContain(await server.JournalAsync(""), entry => $"{entry}".Contains("interrupted", StringComparison.Ordinal));
    }

    private async Task<string> ExchangeAsync(string request)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, _server.Port);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request));
        using var reader = new StreamReader(client.GetStream());
        return await reader.ReadToEndAsync().WaitAsync(Timeouts.Long);
    }
}
