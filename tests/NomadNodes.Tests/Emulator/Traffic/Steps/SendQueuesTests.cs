using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Requests;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class SendQueuesTests : IAsyncLifetime
{
    // Linux: SOL_SOCKET, SO_MAX_PACING_RATE and TCP_MAXSEG.
    private const int SocketLevel = 1;
    private const int MaxPacingRate = 47;
    private const int MaxSegmentSize = 2;

    private readonly TestServer _server = new(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

    private OpenRequests Requests => _server.Cluster.Get<OpenRequests>();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [SystemFact(Needs.TcpInfo)]
    public Task Step_WaitsForAResponseThatTheSystemHoldsBack() => WaitsForAPacedResponseAsync("keep-alive");

    [SystemFact(Needs.TcpInfo)]
    public Task Step_WaitsAlsoForTheLastResponseOfAConnection() => WaitsForAPacedResponseAsync("close");

    [SystemFact(Needs.TcpInfo)]
    public async Task Step_DoesNotWaitForAClientThatDoesNotRead()
    {
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
        await ConnectAsync(client);

        await ListNodesAsync(client, "keep-alive");

        Assert.Equal("", await _server.ReasonToStayAsync(timeout: "4s"));
    }

    private async Task WaitsForAPacedResponseAsync(string connection)
    {
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 200_000 };
        // The first ten segments are not paced, and on loopback they would hold the whole response.
        client.SetRawSocketOption((int)SocketOptionLevel.Tcp, MaxSegmentSize, BitConverter.GetBytes(500));
        var sender = await ConnectAsync(client);
        sender.SetRawSocketOption(SocketLevel, MaxPacingRate, BitConverter.GetBytes(2000));

        await ListNodesAsync(client, connection);

        Assert.Equal(StepCalls.OnItsWay, await _server.ReasonToStayAsync(timeout: "100ms"));
        client.Close();
        Assert.Equal("", await _server.ReasonToStayAsync(timeout: "1m"));
    }

    /// <summary>Returns the server's end of the connection.</summary>
    private async Task<Socket> ConnectAsync(Socket client)
    {
        var nodes = Enumerable.Range(0, 40).Select(number => new { Name = $"node-{number}" });
        await _server.SendOkAsync("PUT", "/_emulator/nodes", JsonSerializer.Serialize(new { Nodes = nodes, Fill = true }));
        await client.ConnectAsync(_server.Address.Host, _server.Address.Port);
        await client.SendAsync(Encoding.ASCII.GetBytes("GET /v1/regions HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        await Timeouts.WaitUntilAsync(() => Requests.Ended == 1);
        var sender = Assert.Single(Requests.Queues.Sockets);
        sender.SendBufferSize = 200_000;
        return sender;
    }

    private async Task ListNodesAsync(Socket client, string connection)
    {
        var request = $"GET /v1/nodes?resources=true HTTP/1.1\r\nHost: localhost\r\nConnection: {connection}\r\n\r\n";
        await client.SendAsync(Encoding.ASCII.GetBytes(request));
        await Timeouts.WaitUntilAsync(() => Requests.Ended == 2 && client.Available > 1000);
    }
}
