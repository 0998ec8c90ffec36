using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Storage;

namespace NomadNodes;

/// <summary>
/// A running server. The executable and the fixture use this type to start one. Servers share nothing, so one process can run many of them.
/// </summary>
public sealed class ServerApp : IAsyncDisposable
{
    private readonly WebServer _web;
    private readonly Cluster _cluster;
    private readonly ClusterDirectory _clusters;
    private readonly ClusterPipeline _pipeline;
    private readonly Lazy<Task> _stop;

    private ServerApp(
        WebServer web,
        Cluster cluster,
        ClusterDirectory clusters,
        ClusterPipeline pipeline,
        ServerServices services,
        ServerSettings settings)
    {
        _web = web;
        _cluster = cluster;
        _clusters = clusters;
        _pipeline = pipeline;
        _stop = new Lazy<Task>(StopAsync);
        Settings = settings;
        Services = services;
    }

    public ServerSettings Settings { get; }

    /// <summary>Gets the address on which the server listens, including the actual port.</summary>
    public Uri Address => _web.Address;

    /// <summary>Gets the current number of nodes.</summary>
    public int NodeCount => _cluster.Store.Current.Nodes.Count;

    /// <summary>Gets the ID of the server, a UUID.</summary>
    public string ServerId => _cluster.Store.Current.Identity.ServerId;

    /// <summary>Gets whether browsers find a dashboard.</summary>
    internal bool HasDashboard { get; private init; }

    /// <summary>Creates a logger that writes to the log of the server.</summary>
    /// <param name="category">The log category.</param>
    public ILogger CreateLog(string category) => Services.Log.Factory.CreateLogger(category);

    internal ServerServices Services { get; }

    /// <summary>Gets the default cluster for tests.</summary>
    internal Cluster Cluster => _cluster;

    /// <summary>Gets the other clusters for tests.</summary>
    internal ClusterDirectory Clusters => _clusters;

    /// <summary>Gets all endpoints for tests that compare them with the documentation.</summary>
    internal IReadOnlyList<Endpoint> Endpoints => _pipeline.Endpoints;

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
        StartAsync(settings, time ?? TimeProvider.System, TimeProvider.System, log);

    /// <summary>Starts a server. It is ready for requests when the task completes.</summary>
    /// <exception cref="SettingsException">The settings are not valid. The exception lists all errors.</exception>
    /// <exception cref="StorageException">The data directory cannot be used.</exception>
    /// <exception cref="IOException">The server cannot listen on the address.</exception>
    public static Task<ServerApp> StartAsync(ServerAppOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return StartCoreAsync(
            options.Settings,
            TimeProvider.System,
            TimeProvider.System,
            form => new LineLoggerProvider(form, options.Log ?? Console.WriteLine),
            options.ClusterTime);
    }

    /// <summary>Starts a server for a program that writes the log with its own provider and can have a dashboard.</summary>
    internal static Task<ServerApp> StartAsync(
        ServerSettings settings, Func<LogSettings, ILoggerProvider> createLogOutput, RequestDelegate? dashboard = null) =>
        StartCoreAsync(settings, TimeProvider.System, TimeProvider.System, createLogOutput, dashboard: dashboard);

    /// <summary>Starts a server for tests that also control the time of event streams.</summary>
    internal static Task<ServerApp> StartAsync(
        ServerSettings settings, TimeProvider time, TimeProvider streamTime, Action<string>? log = null) =>
        StartCoreAsync(settings, time, streamTime, form => new LineLoggerProvider(form, log ?? Console.WriteLine));

    private static async Task<ServerApp> StartCoreAsync(
        ServerSettings settings,
        TimeProvider time,
        TimeProvider streamTime,
        Func<LogSettings, ILoggerProvider> createLogOutput,
        TimeProvider? followed = null,
        RequestDelegate? dashboard = null)
    {
        var errors = SettingsCheck.FaultsOf(
            followed is null ? settings : settings with { Clock = settings.Clock with { Start = followed.GetUtcNow() } });
        if (errors.Count > 0)
        {
            throw new SettingsException(errors);
        }

        var tls = TlsSetup.LoadOrNull(settings.Http.Tls);
        var serverLog = LogSetup.Create(settings.Log, createLogOutput);
        var services = new ServerServices(serverLog);
        WebServer? web = null;
        Cluster? cluster = null;
        try
        {
            var seeds = new SeedCatalog(settings);
            var hidden = new DocumentErrors();
            seeds.WarnOfHiddenFiles(name: null, hidden);
            SeedCatalog.LogWarnings(hidden, serverLog.Factory);
            cluster = await Cluster.OpenAsync(settings, time, streamTime, seeds, serverLog.Factory, followed);
            var clusters = new ClusterDirectory(services, settings, seeds, time, streamTime, tls, followed, dashboard);
            var pipeline = new ClusterPipeline(services, settings, cluster, clusters, dashboard);
            web = await ListenAsync(settings.Http, tls, services, new ClusterHosts(pipeline.Handler, clusters, settings.Control).RespondAsync);
            var server = new ServerApp(web, cluster, clusters, pipeline, services, settings)
            {
                HasDashboard = dashboard is not null && settings.Control.Access is not ControlAccess.Off,
            };
            clusters.SetAddress(server.Address);
            await cluster.OnListeningAsync(server.Address);
            cluster.Services.Agent.Self.ListenForMembers(serverLog.Factory.CreateLogger("serf"));
            return server;
        }
        catch
        {
            if (cluster is not null)
            {
                await cluster.DisposeAsync();
            }

            if (web is not null)
            {
                await web.DisposeAsync();
            }

            services.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Stops the server: ends all waits, completes the current requests, saves all pending writes and closes the data directory. If it is
    /// called again, it waits for the first call.
    /// </summary>
    public ValueTask DisposeAsync() => new(_stop.Value);

    private async Task StopAsync()
    {
        _cluster.EndWaits();
        _clusters.EndWaits();
        try
        {
            await _web.DisposeAsync();
        }
        finally
        {
            // The data directory must be closed even if the stop fails.
            try
            {
                await _clusters.DisposeAsync();
            }
            finally
            {
                await _cluster.DisposeAsync();
                Services.Dispose();
            }
        }
    }

    private static async Task<WebServer> ListenAsync(
        HttpSettings http, HttpsConnectionAdapterOptions? tls, ServerServices services, RequestDelegate handler)
    {
        try
        {
            return await WebServer.StartAsync(http, tls, services, handler);
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            throw new IOException(
                $"The server cannot listen on {http.Address}, port {http.Port}: {error.GetBaseException().Message}. "
                + "Stop what uses them, or set Http:Address and Http:Port to others (port 0 takes a free one).",
                error);
        }
    }
}
