using System.Net;
using Microsoft.AspNetCore.Builder;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests;

public sealed class ConnectTests
{
    [Theory]
    [InlineData("ftp://localhost:4646")]
    [InlineData("/v1/nodes")]
    public void Connect_Throws_IfTheAddressIsNotValid(string address) =>
        Assert.Throws<ArgumentException>(() => NomadServer.Connect(new Uri(address, UriKind.RelativeOrAbsolute)));

    [Fact]
    public async Task Handle_ReportsThatNoServerResponds()
    {
        using var closed = new ClosedPort();
        var address = closed.Address;
        await using var nomad = NomadServer.Connect(address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.AddAsync());

        Assert.Null(error.StatusCode);
        Assert.Contains(address.ToString(), error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Handle_SaysControlAccess_IfTheControlApiIsSwitchedOff()
    {
        await using var started = await NomadServer.StartAsync(o =>
            o.Adjust = settings => settings with { Control = new ControlSettings { Access = ControlAccess.Off } });
        await using var nomad = NomadServer.Connect(started.Address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.AddAsync());

        Assert.Equal(HttpStatusCode.NotFound, error.StatusCode);
        Assert.Contains("Control:Access", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ControlToken_IsSent()
    {
        const string Token = "let me in, señor";
        await using var started =
            await NomadServer.StartAsync(o => o.Adjust = settings => settings with { Control = new ControlSettings { Token = Token } });
        await using var without = NomadServer.Connect(started.Address);
        await using var with = NomadServer.Connect(started.Address, controlToken: Token);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => without.Nodes.AddAsync());
        await with.Nodes.AddAsync();
        await started.Nodes.AddAsync();

        Assert.Equal(HttpStatusCode.Forbidden, error.StatusCode);
        Assert.EndsWith("Send the value of the setting Control:Token.", error.Message, StringComparison.Ordinal);
        Assert.Equal(2, (await with.Nodes.ListAsync()).Count);
    }

    [Fact]
    public async Task FirstCall_RefusesAServerThatLacksHints()
    {
        await using var old = await OtherServer.StartAsync(app => app.MapGet("/_emulator/{**path}", () => """{"Version": "0.22.0"}"""));
        await using var nomad = NomadServer.Connect(old.Address);

        var error = await Assert.ThrowsAsync<NotSupportedException>(() => nomad.Nodes.ListAsync());

        Assert.Equal("NomadNodes 0.22.0 is too old for this fixture. Upgrade it to 0.23 or later.", error.Message);
    }

    [Fact]
    public async Task Version_IsAskedForOnce()
    {
        var questions = 0;
        await using var server = await OtherServer.StartAsync(app =>
        {
            app.MapGet("/_emulator", () => $$"""{"Version": "0.23.0", "Index": {{++questions}}}""");
            app.MapGet("/_emulator/warnings/check", () => "{}");
        });
        await using var nomad = NomadServer.Connect(server.Address);

        await nomad.Warnings.ShouldBeEmptyAsync();
        await nomad.Warnings.ShouldBeEmptyAsync();

        Assert.Equal(1, questions);
    }

    [Fact]
    public async Task Handle_SaysSo_IfSomethingElseListensThere()
    {
        await using var other = await OtherServer.StartAsync();
        await using var nomad = NomadServer.Connect(other.Address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Clock.GetAsync());

        Assert.Contains("NomadNodes", error.Message, StringComparison.Ordinal);
    }
}
