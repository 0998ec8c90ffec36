using System.Net;
using System.Text;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Clusters;

/// <summary>A server with clusters that are selected by the Host header, without resolving their names.</summary>
public abstract class ClusterTest : IAsyncLifetime
{
    private protected TestServer Server { get; } = new();

    public ValueTask InitializeAsync() => Server.InitializeAsync();

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    internal Task<JsonElement> MakeAsync(string name, string? body = null) =>
        Server.SendOkAsync("POST", $"/_emulator/clusters/{name}", body);

    /// <param name="host">The Host header with or without a port, or null for the server's address.</param>
    /// <param name="header">The value of X-Emulator-Cluster, or null.</param>
    internal async Task<(HttpStatusCode Status, string Text)> AskAsync(
        string? host, string method, string path, string? body = null, string? header = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Headers.Host = host;
        if (header is not null)
        {
            request.Headers.Add("X-Emulator-Cluster", header);
        }

        if (body is not null)
        {
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        }

        using var response = await Server.Client.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    internal async Task<JsonElement> SendOkAsync(string host, string method, string path, string? body = null)
    {
        var (status, text) = await AskAsync(host, method, path, body);
        Assert.True(status == HttpStatusCode.OK, $"{host} {method} {path}: {status} {text}");
        return JsonSerializer.Deserialize<JsonElement>(text);
    }
}
