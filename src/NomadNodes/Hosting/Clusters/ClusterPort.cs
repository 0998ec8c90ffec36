using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Hosting;

/// <summary>The separate port of a cluster. It has its own host, because Kestrel cannot add a port while it runs.</summary>
internal sealed class ClusterPort(WebApplication app, Uri address) : IAsyncDisposable
{
    public Uri Address => address;

    /// <param name="host">The name by which the client has reached the server.</param>
    /// <exception cref="IOException">The port is in use.</exception>
    /// <exception cref="System.Net.Sockets.SocketException">The address or the port is not allowed.</exception>
    public static async Task<ClusterPort> StartAsync(ListenerOptions listener, ClusterSelection selection, ILoggerFactory logs, string host)
    {
        var builder = NomadHost.CreateBuilder();
        builder.AddWebServer(listener);
        builder.Services.AddSingleton(logs).AddSingleton(selection);
        var app = await SharedPipeline.BuildAsync(builder);
        try
        {
            await app.StartAsync();
            return new ClusterPort(app, app.Services.GetRequiredService<ServerAddress>().For(host));
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await using (app)
        {
            await app.StopAsync();
        }
    }
}
