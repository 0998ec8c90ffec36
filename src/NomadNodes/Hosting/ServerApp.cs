using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.Storage;

namespace NomadNodes;

/// <summary>
/// A running server. The executable and the fixture use this type to start one. Servers share no state, so one process can run many.
/// </summary>
public sealed class ServerApp : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly ILoggerFactory _logs;
    private readonly Lazy<Task> _stop;

    private ServerApp(WebApplication app)
    {
        _app = app;
        _logs = app.Services.GetRequiredService<ILoggerFactory>();
        _stop = new Lazy<Task>(StopAsync);
        Settings = app.Services.GetRequiredService<ServerOptions>().Settings;
        Address = app.Services.GetRequiredService<ServerAddress>().Value;
        Cluster = app.Services.GetRequiredService<DefaultCluster>().Value;
        IsFromSeed = Cluster.Get<StateOpener>().IsFromSeed;
        HasDashboard = app.Services.GetRequiredService<DashboardSource>().IsAvailable(Settings.Control);
    }

    public ServerSettings Settings { get; }

    /// <summary>Gets the address on which the server listens, including the actual port.</summary>
    public Uri Address { get; }

    /// <summary>Gets the current number of nodes.</summary>
    public int NodeCount => Cluster.Store.Current.Nodes.Count;

    /// <summary>Gets the ID of the server, a UUID.</summary>
    public string ServerId => Cluster.Store.Current.Identity.ServerId;

    /// <summary>Gets whether the state was created from the seed, and not loaded from the data directory.</summary>
    internal bool IsFromSeed { get; }

    /// <summary>Gets whether browsers find a dashboard.</summary>
    internal bool HasDashboard { get; }

    /// <summary>Gets a token that is cancelled when the host begins to stop.</summary>
    internal CancellationToken Stopping => _app.Lifetime.ApplicationStopping;

    internal Cluster Cluster { get; }

    internal ClusterDirectory Clusters => _app.Services.GetRequiredService<ClusterDirectory>();

    /// <summary>Starts a server, which is ready when the task completes.</summary>
    /// <param name="settings">The settings. They are validated before the start.</param>
    /// <param name="time">The source of real time, which the cluster's clock uses, or null to use the system clock.</param>
    /// <param name="log">
    /// Receives the lines of the log in place of standard output. It can be called from any thread, but not concurrently.
    /// </param>
    /// <exception cref="SettingsException">The settings are not valid. The exception lists all errors.</exception>
    /// <exception cref="StorageException">The data directory cannot be used.</exception>
    /// <exception cref="IOException">The server cannot listen on the address.</exception>
    public static Task<ServerApp> StartAsync(ServerSettings settings, TimeProvider? time = null, Action<string>? log = null) =>
        StartAsync(new ServerOptions(settings) { Time = time ?? TimeProvider.System }, log);

    /// <summary>Starts a server. It is ready for requests when the task completes.</summary>
    /// <exception cref="SettingsException">The settings are not valid. The exception lists all errors.</exception>
    /// <exception cref="StorageException">The data directory cannot be used.</exception>
    /// <exception cref="IOException">The server cannot listen on the address.</exception>
    public static Task<ServerApp> StartAsync(ServerAppOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return StartAsync(new ServerOptions(options.Settings) { Followed = options.ClusterTime }, options.Log);
    }

    /// <summary>Creates a logger that writes to the log of the server.</summary>
    /// <param name="category">The log category.</param>
    public ILogger CreateLog(string category) => _logs.CreateLogger(category);

    /// <summary>
    /// Stops the server: ends all waits, completes the current requests, saves all pending writes and closes the data directory. If it is
    /// called again, it waits for the first call.
    /// </summary>
    public ValueTask DisposeAsync() => new(_stop.Value);

    /// <summary>Starts a server that shares its process with others.</summary>
    internal static async Task<ServerApp> StartAsync(ServerOptions options, Action<string>? log)
    {
        var builder = NomadHost.CreateBuilder().AddNomad(options);
        builder.Logging.AddLines(options.Settings.Log, log ?? Console.WriteLine);
        return await StartAsync(await SharedPipeline.BuildAsync(builder));
    }

    /// <summary>Starts an application that was built with <see cref="NomadHost.AddNomad"/>. If that fails, it is disposed.</summary>
    internal static async Task<ServerApp> StartAsync(WebApplication app)
    {
        var http = app.Services.GetRequiredService<ListenerOptions>().Http;
        try
        {
            await app.StartAsync();
            return new ServerApp(app);
        }
        catch (Exception error)
        {
            await app.DisposeAsync();
            if (error.GetBaseException() is not SocketException socket)
            {
                throw;
            }

            throw new IOException(
                $"The server cannot listen on {http.Address}, port {http.Port}: {socket.Message}. "
                + "Stop what uses them, or set Http:Address and Http:Port to others (port 0 takes a free one).",
                error);
        }
    }

    // The data directory must be closed even if the stop fails.
    private async Task StopAsync()
    {
        await using (_app)
        {
            await _app.StopAsync();
        }
    }
}
