using System.Net.Sockets;
using System.Text;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class OpenRequestsTests
{
    [Fact]
    public async Task Request_KeepsTheClock_WhileARuleWaitsForItsBody()
    {
        await using var server =
            await TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await server.SendOkAsync("PUT", "/_emulator/faults", """{"BodyPointer": "/Name", "EqualTo": "web", "Status": 500}""");
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(server.Address.Host, server.Address.Port);

        await client.SendAsync(
            Encoding.ASCII.GetBytes("PUT /v1/node/pools HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n"));
        await Timeouts.WaitUntilAsync(() => client.Available > 0);

        Assert.False(await WaitsAsync(timeout: "0s"));
        client.Close();
        Assert.True(await WaitsAsync(timeout: "1m"));

        async Task<bool> WaitsAsync(string timeout)
        {
            var step = $$"""{"By": "0s", "Pause": "0s", "Silence": "0s", "Timeout": "{{timeout}}"}""";
            return (await server.SendOkAsync("POST", "/_emulator/clock/step", step)).GetProperty("Waiting").GetBoolean();
        }
    }
}
