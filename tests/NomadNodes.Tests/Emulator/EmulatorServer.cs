using System.Net;
using System.Text.Json;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Emulator;

/// <summary>An additional server of a test, with its own settings.</summary>
internal sealed class EmulatorServer : IAsyncDisposable
{
    private readonly ControlServer _server;

    private EmulatorServer(ControlServer server) => _server = server;

    public HttpClient Client => _server.Client;

    public int Port => _server.Port;

    public static async Task<EmulatorServer> StartAsync(Func<ServerSettings, ServerSettings> change) =>
        new(await ControlServer.StartAsync(change));

    public Task<(HttpStatusCode Status, string Text)> SendAsync(string method, string path, string? body = null) =>
        _server.SendAsync(method, path, body);

    public Task<JsonElement> ControlAsync(string method, string path, string? body = null) => _server.ControlAsync(method, path, body);

    public Task<string[]> ErrorsAsync(HttpStatusCode expected, string method, string path, string? body = null) =>
        _server.ErrorsAsync(expected, method, path, body);

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();
}
