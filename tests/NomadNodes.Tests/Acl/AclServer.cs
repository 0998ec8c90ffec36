using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Acl;

/// <summary>A server with ACLs on and bootstrapped, and requests to it under tokens.</summary>
public sealed class AclServer : IAsyncLifetime
{
    internal const string Boss = "b055b055-0000-4000-8000-000000000001";
    internal const string NodeId = "5eed0001-0000-4000-8000-000000000001";
    internal const string NodeSecret = "5ec4e7ed-0000-4000-8000-000000000001";
    internal const string Unknown = "99999999-8888-7777-6666-555555555555";

    private readonly FakeTimeProvider _clock = new(TestTime.Start);
    private readonly TestServer _server;

    public AclServer()
        : this(static settings => settings)
    {
    }

    internal AclServer(Func<ServerSettings, ServerSettings> change) =>
        _server = new TestServer(
            settings => change(TestServer.WithoutSimulation(settings) with { Acl = new AclSettings { Enabled = true } }), _clock);

    internal ServerApp App => _server.App;

    internal FakeTimeProvider Clock => _clock;

    internal HttpClient Client => _server.Client;

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await SendOkAsync("PUT", "/v1/acl/bootstrap", $$"""{"BootstrapSecret": "{{Boss}}"}""");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Stops it, and starts one on the same settings.</summary>
    internal async Task RestartAsync()
    {
        await DisposeAsync();
        await _server.InitializeAsync();
    }

    internal async Task<(HttpStatusCode Status, string Text)> SendAsync(
        string method, string path, string? body = null, string? token = Boss)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        if (body is not null)
        {
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        }

        if (token is not null)
        {
            request.Headers.Add("X-Nomad-Token", token);
        }

        using var response = await Client.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>A call that must succeed.</summary>
    internal async Task<JsonElement> SendOkAsync(string method, string path, string? body = null, string? token = Boss)
    {
        var (status, text) = await SendAsync(method, path, body, token);
        Assert.True(status == HttpStatusCode.OK, $"{method} {path}: {status} {text}");
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    /// <summary>The secret of a new token with one policy of these rules.</summary>
    internal async Task<string> AllowAsync(string rules, string name = "p")
    {
        await SendOkAsync("PUT", "/v1/acl/policy/" + name, JsonSerializer.Serialize(new { Name = name, Rules = rules }));
        var token = await SendOkAsync("PUT", "/v1/acl/token", $$"""{"Type": "client", "Policies": ["{{name}}"]}""");
        return token.GetProperty("SecretID").GetString()!;
    }

    internal Task RegisterNodeAsync(string id = NodeId, string secret = NodeSecret, string pool = "default") =>
        SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{id}}", "SecretID": "{{secret}}", "Name": "web", "NodePool": "{{pool}}"}""");
}
