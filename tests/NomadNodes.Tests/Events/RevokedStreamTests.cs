using System.Text;
using NomadNodes.Events;
using NomadNodes.Tests.Acl;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Events;

/// <summary>What happens to an open stream whose client loses its permission.</summary>
public sealed class RevokedStreamTests
{
    private const string NodeRead = """node { policy = "read" }""";

    [Theory]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task Stream_StaysOpenAndSilent_EvenIfThePermissionComesBack(string version)
    {
        await using var server = await StartAsync(version);
        var token = await server.AllowAsync(NodeRead);
        Assert.True(TopicSelection.Parse(["Node"]).Succeeded(out var topics, out _));
        using var stream = server.App.Cluster.Get<EventStreams>().Open(new(true, 0, topics, "default", token), static () => { });
        await server.SendOkAsync("DELETE", "/v1/acl/policy/p");
        var sent = new StringBuilder();

        var sending = stream.SendAsync(line =>
        {
            sent.Append(Encoding.UTF8.GetString(line.Span));
            return ValueTask.FromResult(true);
        });
        while (!stream.IsSilent && !sending.IsCompleted)
        {
            await server.RegisterNodeAsync();
        }

        await server.AllowAsync(NodeRead);
        await server.RegisterNodeAsync(TestServer.OtherId, AclServer.Unknown);
        Assert.False(sending.IsCompleted);
        stream.End();
        await sending.WaitAsync(Timeouts.Long);
        Assert.Equal("", sent.ToString());
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("1.7")]
    [InlineData("1.9")]
    public async Task Stream_EndsWithAText_UpToVersion19(string version)
    {
        await using var server = await StartAsync(version);
        using var stream = await OpenAsync(server, await server.AllowAsync(NodeRead));

        await server.SendOkAsync("DELETE", "/v1/acl/policy/p");

        Assert.Equal("subscription closed by server, client should resubscribe", await stream.ReadToEndAsync().WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task StreamOfAnExpiredToken_EndsWithAnotherText_AtItsNextEvent()
    {
        await using var server = await StartAsync("1.9");
        await server.AllowAsync(NodeRead);
        var token = await server.SendOkAsync("PUT", "/v1/acl/token", """{"Type": "client", "Policies": ["p"], "ExpirationTTL": "1m"}""");
        using var stream = await OpenAsync(server, token.GetProperty("SecretID").GetString());

        server.Clock.Advance(TimeSpan.FromMinutes(2));
        await server.RegisterNodeAsync();

        Assert.Equal("ACL token expired", await stream.ReadToEndAsync().WaitAsync(Timeouts.Long));
    }

    [Theory]
    [InlineData("1.9")]
    [InlineData("2.0")]
    public async Task StreamWithoutAToken_KeepsItsPermission(string version)
    {
        await using var server = await StartAsync(version);
        await server.AllowAsync(NodeRead, "anonymous");
        using var stream = await OpenAsync(server, token: null);

        await server.SendOkAsync("DELETE", "/v1/acl/policy/anonymous");
        await server.RegisterNodeAsync();

        Assert.Contains("NodeRegistration", await stream.ReadLineAsync().WaitAsync(Timeouts.Long), StringComparison.Ordinal);
    }

    [Fact]
    public async Task StreamWithoutAToken_IsRefused_UpToVersion17()
    {
        await using var server = await StartAsync("1.7");
        await server.AllowAsync(NodeRead, "anonymous");

        var (status, text) = await server.SendAsync("GET", "/v1/event/stream?topic=Node", token: null);

        Assert.Equal((500, "Permission denied"), ((int)status, text));
    }

    private static async Task<AclServer> StartAsync(string version)
    {
        var server = new AclServer(settings => settings with { NomadVersion = version });
        await server.InitializeAsync();
        return server;
    }

    private static async Task<StreamReader> OpenAsync(AclServer server, string? token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/event/stream?topic=Node");
        request.Headers.Add("X-Nomad-Token", token ?? "");
        var response = await server.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var lines = new StreamReader(await response.Content.ReadAsStreamAsync());
        Assert.Equal("{}", await lines.ReadLineAsync().WaitAsync(Timeouts.Long));
        return lines;
    }
}
