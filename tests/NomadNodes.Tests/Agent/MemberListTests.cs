using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Agent;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

public sealed class MemberListTests : IDisposable
{
    private readonly MemberList _first = new();
    private readonly MemberList _second = new();
    private readonly int _port;

    public MemberListTests() => _port = _first.Listen(0, () => Member("first"), NullLogger.Instance);

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    [Fact]
    public async Task Join_ExchangesTheMembers()
    {
        Assert.True(await _second.JoinAsync($"127.0.0.1:{_port}", Member("second")));

        Assert.Equal(["first"], NamesOf(_second));
        await Timeouts.WaitUntilAsync(() => NamesOf(_first) is ["second"]);
    }

    [Theory]
    [InlineData("198.51.100.1:4648")]
    [InlineData("127.0.0.1")]
    [InlineData("nomad.example:4648")]
    public async Task Join_CallsOnlyThisMachine(string address) => Assert.False(await _second.JoinAsync(address, Member("second")));

    [Fact]
    public async Task Join_Fails_IfTheOtherSideIsNotAnAgent()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var joining = _second.JoinAsync(listener.LocalEndpoint.ToString()!, Member("second"));
        using (var client = await listener.AcceptTcpClientAsync())
        {
            await client.GetStream().WriteAsync("HTTP/1.1 400 Bad Request\r\n\r\n"u8.ToArray());
        }

        Assert.False(await joining);
        Assert.Empty(_second.Others);
    }

    [Fact]
    public async Task Leave_MarksOrForgetsTheMember()
    {
        await _second.JoinAsync($"127.0.0.1:{_port}", Member("second"));

        _second.Leave("nobody", prune: false);
        _second.Leave("first", prune: false);
        Assert.Equal("leaving", Assert.Single(_second.Others)["Status"]!.GetValue<string>());

        _second.Leave("first", prune: true);
        Assert.Empty(_second.Others);
    }

    [Fact]
    public void Listen_GoesOnWithoutAPort_IfItIsInUse() =>
        Assert.Equal(0, _second.Listen(_port, () => Member("second"), NullLogger.Instance));

    private static JsonObject Member(string name) => new() { ["Name"] = name, ["Status"] = "alive" };

    private static string[] NamesOf(MemberList list) => [.. list.Others.Select(member => member["Name"]!.GetValue<string>())];
}
