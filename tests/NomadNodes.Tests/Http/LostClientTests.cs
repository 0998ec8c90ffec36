using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>Clients reset their connections within the body of a write.</summary>
public sealed class LostClientTests
{
    // Chance decides whether the read or RequestAborted notices a reset first.
    private const int Clients = 10;

    [Theory]
    [InlineData(null, null)]
    [InlineData("condition", """{"Follower": true}""")]
    [InlineData("condition", """{"NoQuorum": true}""")]
    [InlineData("faults", """{"Path": "/v1/node/pools", "Status": 503}""")]
    [InlineData("faults", """{"Path": "/v1/node/pools", "Drop": true}""")]
    [InlineData("faults", """{"Path": "/v1/node/pools", "Delay": "24h"}""")]
    [InlineData("faults", """{"Path": "/v1/node/pools", "BodyPointer": "/Name", "Status": 503}""")]
    public async Task Write_HasNoStatus_AndLogsNoError(string? control, string? trouble)
    {
        var errors = new ConcurrentQueue<string>();
        await using (var server = await TestServer.StartAsync(
            settings => settings with { Log = new LogSettings { Level = LogDetail.Error } }, log: errors.Enqueue))
        {
            if (control is not null)
            {
                await server.SendOkAsync("PUT", $"/_emulator/{control}", trouble);
            }

            for (var count = 1; count <= Clients; count++)
            {
                await ResetWithinBodyAsync(server);
            }

            await server.SendOkAsync("GET", $"/_emulator/requests/wait?count={Clients}&pending=false");
            var entries = (await server.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests").EnumerateArray();
            Assert.Equal(new int[Clients], entries.Select(entry => entry.GetProperty("Status").GetInt32()));
        }

        Assert.Empty(errors);
    }

    private static async Task ResetWithinBodyAsync(TestServer server)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(server.Address.Host, server.Address.Port);
        const string Head = "PUT /v1/node/pools HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 99\r\n\r\n";
        await socket.SendAsync(Encoding.ASCII.GetBytes(Head));
        // The server sends status 100 when it begins to read the body.
        await socket.ReceiveAsync(new byte[100]);
        socket.Close(timeout: 0);
    }
}
