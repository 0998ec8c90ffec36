using NomadNodes.Settings;
using NomadNodes.Tests.Emulator;

namespace NomadNodes.Tests.Support;

/// <summary>A server for one test, whose indexes are known: the next write is 8.</summary>
internal sealed class DedicatedServer : IAsyncDisposable
{
    private DedicatedServer(ControlServer server) => Server = server;

    public ControlServer Server { get; }

    public static Task<DedicatedServer> StartAsync() => StartAsync(settings => settings);

    public static async Task<DedicatedServer> StartAsync(Func<ServerSettings, ServerSettings> change) =>
        new(await ControlServer.StartAsync(change));

    public async ValueTask DisposeAsync() => await Server.DisposeAsync();
}
