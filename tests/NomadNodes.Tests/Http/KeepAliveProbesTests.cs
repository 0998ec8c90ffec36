using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Agent;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

public sealed class KeepAliveProbesTests
{
    [Fact]
    public async Task Connection_InheritsTheOptionsOfItsListener()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        KeepAliveProbes.TurnOn(listener.Server);
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint);

        using var accepted = await listener.AcceptSocketAsync();

        Assert.NotEqual(0, accepted.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive));
    }

    [Fact]
    public void RefusedOptions_AreNoError()
    {
        // A socket for UDP refuses the options of TCP.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);

        Assert.Null(Record.Exception(() => KeepAliveProbes.TurnOn(socket)));
    }

    [SystemFact(Needs.ProcFiles)]
    public Task PortsOfServerAndCluster_SendProbes() => AssertProbesOfHttpAsync("127.0.0.1");

    [SystemFact(Needs.ProcFiles)]
    public Task PortsOnAllAddresses_SendProbes() => AssertProbesOfHttpAsync("0.0.0.0");

    [SystemFact(Needs.ProcFiles)]
    public async Task PortWithTls_SendsProbes()
    {
        using var pki = new TestPki();
        await using var server = await TestServer.StartAsync(
            settings => settings with { Http = settings.Http with { Tls = pki.Settings("server") } });

        await AssertProbesAsync(server.Port);
    }

    [SystemFact(Needs.ProcFiles)]
    public async Task SerfPort_SendsProbes()
    {
        using var members = new MemberList();

        await AssertProbesAsync(members.Listen(0, () => new JsonObject(), NullLogger.Instance));
    }

    private static async Task AssertProbesOfHttpAsync(string address)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Http = settings.Http with { Address = address } });
        var cluster = await server.SendOkAsync("POST", "/_emulator/clusters/other", """{"Port": 0}""");

        await AssertProbesAsync(server.Port);
        await AssertProbesAsync(new Uri(cluster.GetProperty("Address").GetString()!).Port);
    }

    // A connection has another timer while it waits for an acknowledgement, so the test can need several.
    private static Task AssertProbesAsync(int port) => Timeouts.WaitUntilAsync(() =>
    {
        using var client = new TcpClient(AddressFamily.InterNetwork);
        client.Connect(IPAddress.Loopback, port);
        return SecondsToProbe(port, ((IPEndPoint)client.Client.LocalEndPoint!).Port) <= 15;
    });

    /// <summary>Reads the kernel's row for the server's end of a connection. Timer 2 is that of keep-alive, in 1/100 s.</summary>
    private static double? SecondsToProbe(int port, int clientPort) => Directory.GetFiles("/proc/net", "tcp*")
        .SelectMany(File.ReadLines)
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Where(row => HasPort(row[1], port) && HasPort(row[2], clientPort) && row[5].StartsWith("02:", StringComparison.Ordinal))
        .Max(row => (double?)long.Parse(row[5][3..], NumberStyles.HexNumber, CultureInfo.InvariantCulture) / 100);

    private static bool HasPort(string endpoint, int port) => endpoint.EndsWith($":{port:X4}", StringComparison.Ordinal);
}
