using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class BodyLimitTests : IAsyncLifetime
{
    private readonly TestServer _server = new(settings => settings with { Http = settings.Http with { MaxBodyBytes = 1000 } });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("PUT", "/_emulator/nodes")]
    [InlineData("PUT", "/_emulator/state")]
    [InlineData("POST", "/_emulator/reset")]
    [InlineData("PUT", "/_emulator/node/x/events")]
    public async Task Body_Is413_IfItIsTooLarge(string method, string path) =>
        Assert.Equal(
            ["The body is larger than 1000 bytes. Send a smaller one, or raise the setting Http:Limits:MaxBodyBytes."],
            await _server.ErrorsAsync(HttpStatusCode.RequestEntityTooLarge, method, path, $$"""{"Name": "{{new string('x', 1000)}}"}"""));

    [Fact]
    public void ChunkedBody_Is413_WhenItGetsTooLarge()
    {
        using var connection = new RawHttp(_server.Port);
        connection.SendText(
            $"PUT /_emulator/nodes HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n3e9\r\n{new string(' ', 1001)}\r\n");

        Assert.Equal(413, connection.Receive("PUT").Status);
    }

    [Fact]
    public async Task Body_IsTaken_IfItIsJustSmallEnough()
    {
        var body = "{}".PadRight(1000);

        Assert.Equal(8, (await _server.SendOkAsync("PUT", "/_emulator/nodes", body)).GetProperty("Index").GetInt32());
    }

    [Theory]
    [InlineData(1000, HttpStatusCode.OK)]
    [InlineData(1001, HttpStatusCode.RequestEntityTooLarge)]
    [InlineData(5000, HttpStatusCode.RequestEntityTooLarge)]
    public async Task DocumentOfAReset_IsMeasuredWithoutItsEscapes(int length, HttpStatusCode expected)
    {
        var body = JsonSerializer.Serialize(new { Document = "{}".PadRight(length, '\n') });

        var (status, text) = await _server.SendAsync("POST", "/_emulator/reset", body);

        Assert.Equal(expected, status);
        Assert.Equal(status != HttpStatusCode.OK, text.Contains("larger than 1000 bytes", StringComparison.Ordinal));
    }

    [Fact]
    public async Task FaultRule_Responds_AlsoIfTheBodyIsTooLarge()
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 503}""");
        using var connection = new RawHttp(_server.Port);

        Assert.Equal(503, connection.Send("PUT /v1/node/pools", "Content-Length: 1001").Status);
    }
}
