using System.Net.Sockets;
using System.Text;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>Nomad applies every write whose request has arrived whole, however soon the client leaves.</summary>
public sealed class ClosingClientTests
{
    private const int Writes = 40;
    private const int BuiltInPools = 2;

    public enum Ending
    {
        Close,
        CloseSendingSide,
        Reset,
    }

    [Theory]
    [InlineData(Ending.Close, 0)]
    [InlineData(Ending.CloseSendingSide, 0)]
    [InlineData(Ending.Close, 20_000)]
    public async Task Write_IsApplied(Ending ending, int padding)
    {
        await using var server = await TestServer.StartAsync();

        await SendAllAsync(server, ending, number => PutPool(number, padding));

        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == Writes);
    }

    [Fact]
    public async Task ChunkedWrite_AndWriteWithoutABody_AreApplied()
    {
        await using var server = await TestServer.StartAsync();

        await SendAllAsync(
            server,
            Ending.Close,
            number => Head("PUT /v1/node/pools", "Transfer-Encoding: chunked") + $"e\r\n{{\"Name\":\"p{number:00}\"}}\r\n0\r\n\r\n");
        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == Writes);
        await SendAllAsync(server, Ending.Close, DeletePool);

        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == 0);
    }

    [SystemFact(Needs.DataAfterReset)]
    public async Task Writes_AreApplied_IfTheirConnectionsAreReset()
    {
        await using var server = await TestServer.StartAsync();

        await SendAllAsync(server, Ending.Reset, number => PutPool(number, padding: 0));
        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == Writes);
        await SendAllAsync(server, Ending.Reset, DeletePool);

        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == 0);
    }

    [Fact]
    public async Task ControlCall_IsApplied()
    {
        await using var server = await TestServer.StartAsync();

        await SendAllAsync(
            server, Ending.Close, _ => Head("PUT /_emulator/nodes", "Content-Length: 28") + """{"Nodes": [{}], "Fill":true}""");

        await Timeouts.WaitUntilAsync(() => server.App.NodeCount == Writes);
    }

    [Fact]
    public async Task DelayedWrite_IsApplied_WhenItsClientLeaves()
    {
        await using var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.Address };
        using var rule = new StringContent("""{"Path": "/v1/node/pools", "Delay": "24h"}""");
        (await client.PutAsync("/_emulator/faults", rule)).EnsureSuccessStatusCode();

        await SendAllAsync(server, Ending.Close, number => PutPool(number, padding: 0));

        await Timeouts.WaitUntilAsync(() => PoolsOf(server) == Writes);
    }

    [Fact]
    public async Task IncompleteWrite_IsNotApplied()
    {
        await using var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.Address };

        await SendAllAsync(server, Ending.Close, number => PutPool(number, padding: 10)[..^5]);

        await client.GetStringAsync($"/_emulator/requests/wait?count={Writes}&pending=false");
        Assert.Equal(0, PoolsOf(server));
    }

    private static int PoolsOf(TestServer server) => server.Cluster.Store.Current.NodePools.Count - BuiltInPools;

    private static string Head(string line, string header) => $"{line} HTTP/1.1\r\nHost: localhost\r\n{header}\r\n\r\n";

    private static string DeletePool(int number) => Head($"DELETE /v1/node/pool/p{number:00}", "Accept: */*");

    private static string PutPool(int number, int padding)
    {
        var body = $$"""{"Name": "p{{number:00}}"{{new string(' ', padding)}}}""";
        return Head("PUT /v1/node/pools", $"Content-Length: {body.Length}") + body;
    }

    private static async Task SendAllAsync(TestServer server, Ending ending, Func<int, string> request)
    {
        for (var number = 0; number < Writes; number++)
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(server.Address.Host, server.Address.Port);
            await socket.SendAsync(Encoding.ASCII.GetBytes(request(number)));
            if (ending is Ending.CloseSendingSide)
            {
                socket.Shutdown(SocketShutdown.Send);
            }
            else if (ending is Ending.Reset)
            {
                socket.Close(timeout: 0);
            }
        }
    }
}
