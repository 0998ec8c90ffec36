using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Testing.Tests;

/// <summary>A server other than NomadNodes. By default it has no paths, as a real Nomad has none under /_emulator.</summary>
internal sealed class OtherServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private OtherServer(WebApplication app) => _app = app;

    public Uri Address => new(_app.Urls.Single());

    public static async Task<OtherServer> StartAsync(Action<WebApplication>? map = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var app = builder.Build();
        map?.Invoke(app);
        app.Urls.Add("http://127.0.0.1:0");
        await app.StartAsync();
        return new OtherServer(app);
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();
}
