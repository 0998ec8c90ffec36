using System.Text;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>The expected values are what Nomad 1.11.3 sends.</summary>
public sealed class HeaderTextTests
{
    [Theory]
    [InlineData("/v1/jobs", "bü", "default.bü")]
    [InlineData("/v1/node/pool/default/jobs", "bü", "default.bü")]
    [InlineData("/v1/jobs", "b\r\nX-Forged:1\n", "default.b  X-Forged:1")]
    [InlineData("/v1/jobs", "b\u001b\t\u007f\u2400", "default.b\u001b\t\u007f\u2400")]
    public async Task NextToken_IsSentInUtf8(string path, string id, string expected)
    {
        await using var server = await TestServer.StartAsync();
        await RegisterAsync(server, "a");
        await RegisterAsync(server, id);

        var response = RawHttp.Exchange(server.Address.Port, $"GET {path}?per_page=1");

        Assert.Equal((200, expected), (response.Status, Utf8Of(response.Header("X-Nomad-Nexttoken"))));
        Assert.Null(response.Header("X-Forged"));
    }

    [Fact]
    public async Task ConfiguredHeader_IsSentInUtf8()
    {
        var headers = new Dictionary<string, string> { ["X-Team"] = " München\u001b\r\nà " };
        await using var server = await TestServer.StartAsync(
            settings => settings with { AgentFile = new AgentFileSettings { ResponseHeaders = headers } });

        Assert.Equal("München\u001b  à", Utf8Of(RawHttp.Exchange(server.Address.Port, "GET /v1/nodes").Header("X-Team")));
    }

    [Fact]
    public async Task Preflight_RepeatsTheBytesOfTheRequestedHeaders()
    {
        await using var server = await TestServer.StartAsync();

        var response = RawHttp.Exchange(
            server.Address.Port,
            "OPTIONS /v1/vars",
            "Origin: http://nomad.example",
            "Access-Control-Request-Method: GET",
            "Access-Control-Request-Headers: x-\u00c3\u00bc",
            "Connection: close");

        Assert.Equal((204, "x-ü"), (response.Status, Utf8Of(response.Header("Access-Control-Allow-Headers"))));
    }

    private static string Utf8Of(string? bytes) => Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(bytes ?? ""));

    private static async Task RegisterAsync(TestServer server, string id)
    {
        using var client = new HttpClient { BaseAddress = server.Address };
        using var job = new StringContent(
            $$$"""{"Job": {"ID": {{{JsonSerializer.Serialize(id)}}}, "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "d"}]}]}}""");
        (await client.PutAsync("/v1/jobs", job)).EnsureSuccessStatusCode();
    }
}
