using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>The paths that a real server does not have are routed by the ordinary rules of ASP.NET Core.</summary>
public sealed class EmulatorPathsTests : IAsyncLifetime
{
    private TestServer? _server;

    public async ValueTask InitializeAsync() => _server = await TestServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server!.DisposeAsync();

    [Theory]
    [InlineData("GET /_emulator", "\"Version\"")]
    [InlineData("GET /_emulator/", "\"Version\"")]
    [InlineData("GET /_emulator/HEALTH", "\"ok\"")]
    [InlineData("GET /_emulator/health/", "\"ok\"")]
    [InlineData("GET /_emulator/node/a%20b", "'a b' is not a full node ID")]
    [InlineData("GET /_emulator/Node/%C3%A4%25/", "'ä%' is not a full node ID")]
    [InlineData("PUT /_emulator/node/expire/expire", "'expire' is not a full node ID")]
    [InlineData("GET /openapi/v1.json", "\"openapi\"")]
    [InlineData("GET /_emulator/node", "does not have this endpoint")]
    [InlineData("GET /_emulator/node/a/b", "does not have this endpoint")]
    [InlineData("GET /_emulator//health", "does not have this endpoint")]
    [InlineData("PUT /_emulator/node//status", "does not have this endpoint")]
    [InlineData("GET /_emulator/nodes/scale/x", "does not have this endpoint")]
    public void Endpoint_IsFoundByPathAndMethod(string line, string expected) =>
        Assert.Contains(expected, RawHttp.Exchange(_server!.Address.Port, line).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("DELETE /_emulator/clock", "GET, PUT")]
    [InlineData("get /_emulator/clock", "GET, PUT")]
    [InlineData("HEAD /_emulator/nodes/scale", "POST")]
    public void OtherMethod_GetsTheMethodsThatThePathHas(string line, string allowed)
    {
        var response = RawHttp.Exchange(_server!.Address.Port, line);

        Assert.Equal((405, allowed), (response.Status, response.Header("Allow")));
    }

    [Theory]
    [InlineData("GET /_EMULATOR/health")]
    [InlineData("GET /_emulator/../v1/nodes")]
    [InlineData("GET /swagger/../v1/node")]
    public void Path_DoesNotCrossBetweenNomadsRoutesAndOurs(string line)
    {
        var response = RawHttp.Exchange(_server!.Address.Port, line);

        Assert.Equal((404, ""), (response.Status, response.Text));
    }
}
