using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Storage;

namespace NomadNodes;

/// <summary>
/// A running server. The executable and the fixture use this type to start one. Servers share nothing, so one process can run many of them.
/// </summary>
public sealed class ServerApp : IAsyncDisposable
{
    // The time for requests that do not wait. Blocking queries end immediately when the server stops.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly WebApplication _app;
    private readonly Cluster _cluster;
    private readonly ClusterDirectory _clusters;
    private readonly ClusterPipeline _pipeline;
    private readonly Lazy<Task> _stop;
    private readonly ServerLog _log;

    private readonly CancellationTokenSource _stopping = new();
    private Task _warmUp = Task.CompletedTask;
    private int _isDisposed;

    private ServerApp(
        WebApplication app, Cluster cluster, ClusterDirectory clusters, ClusterPipeline pipeline, ServerLog log, ServerSettings settings)
    {
        _log = log;
        _app = app;
        _cluster = cluster;
        _clusters = clusters;
        _pipeline = pipeline;
        _stop = new Lazy<Task>(StopAsync);
        Settings = settings;
        Address = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());
    }

    public ServerSettings Settings { get; }

    /// <summary>Gets the address on which the server listens, including the actual port.</summary>
    public Uri Address { get; }

    /// <summary>Gets the current number of nodes.</summary>
    public int NodeCount => _cluster.Store.Current.Nodes.Count;

    /// <summary>Gets the ID of the server, a UUID.</summary>
    public string ServerId => _cluster.Store.Current.Identity.ServerId;

    /// <summary>Gets whether browsers find a dashboard.</summary>
    internal bool HasDashboard { get; private init; }

    /// <summary>Creates a logger that writes to the log of the server.</summary>
    /// <param name="category">The log category.</param>
    public ILogger CreateLog(string category) => _log.Factory.CreateLogger(category);

    /// <summary>
    /// Loads code that every start needs, in the background. Programs call this first, because reading the settings uses only one
    /// core. An error here happens again in the start, which reports it.
    /// </summary>
    internal static void Preload() => Task.Run(static () =>
    {
        using var log = LogSetup.Create(new LogSettings(), static _ => NullLoggerProvider.Instance);
        _ = FreshState.Create(ClusterIdentity.Create(Guid.NewGuid));
    });

    /// <summary>
    /// Compiles what the first job needs, in the background. Programs call this after the start. It would be too much for tests, which
    /// start many servers in one process.
    /// </summary>
    internal void WarmUp() => _warmUp = Task.Run(RunFirstJobAsync);

    /// <summary>Returns the number of allocations that the job got on a temporary cluster.</summary>
    internal Task<int> RunFirstJobAsync() => FirstJob.RunAsync(_app.Services, Settings, _clusters, _stopping.Token);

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
        // Both operations are independent, and each takes a considerable part of the start, so they run in parallel.
        var building = Task.Run(() => Build(settings, tls, serverLog));
        Cluster? cluster = null;
        try
        {
            var seeds = new SeedCatalog(settings);
            var hidden = new DocumentErrors();
            seeds.WarnOfHiddenFiles(name: null, hidden);
            SeedCatalog.LogWarnings(hidden, serverLog.Factory);
            cluster = await Cluster.OpenAsync(settings, time, streamTime, seeds, serverLog.Factory, followed);
            var app = await building;
            var clusters = new ClusterDirectory(
                app.Services,
                settings,
                seeds,
                time,
                streamTime,
                port => Build(settings with { Http = settings.Http with { Port = port } }, tls, serverLog),
                followed,
                dashboard);
            var pipeline = new ClusterPipeline(app.Services, settings, cluster, clusters, dashboard);
            app.Run(new ClusterHosts(pipeline.Handler, clusters, settings.Control).RespondAsync);
            await Task.WhenAll(ListenAsync(app, settings.Http), Task.Run(pipeline.WarmUpAsync));
            var server = new ServerApp(app, cluster, clusters, pipeline, serverLog, settings)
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

            await Task.WhenAny(building);
            if (building.IsCompletedSuccessfully)
            {
                await building.Result.DisposeAsync();
            }

            serverLog.Dispose();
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
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1)
        {
            return;
        }

        await _stopping.CancelAsync();
        _cluster.EndWaits();
        _clusters.EndWaits();
        // Whatever went wrong there, users have not lost anything.
        await _warmUp.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
        using var timeout = new CancellationTokenSource(StopTimeout);
        try
        {
            await _app.StopAsync(timeout.Token);
            await _app.DisposeAsync();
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
                _log.Dispose();
            }
        }
    }

    private static async Task ListenAsync(WebApplication app, HttpSettings http)
    {
        try
        {
            await app.StartAsync();
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            throw new IOException(
                $"The server cannot listen on {http.Address}, port {http.Port}: {error.GetBaseException().Message}. "
                + "Stop what uses them, or set Http:Address and Http:Port to others (port 0 takes a free one).",
                error);
        }
    }

    private static WebApplication Build(ServerSettings settings, HttpsConnectionAdapterOptions? tls, ServerLog log)
    {
        // The empty builder does not read appsettings.json in the current folder or ASPNETCORE_URLS, and does not handle signals.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        log.AddTo(builder.Services);
        builder.Services.AddRoutingCore();
        builder.WebHost.UseKestrelCore();
        var address = SettingsCheck.ParseAddress(settings.Http.Address)!;
        builder.Services.Configure<KestrelServerOptions>(options =>
        {
            KestrelSetup.Configure(options, address, settings.Http.Port, settings.Http.MaxBodyBytes, tls);
            options.Limits.MaxConcurrentConnections = ConnectionLimit.Of(settings.Http.MaxConnections, log.Factory.CreateLogger("http"));
        });
        builder.Services.Configure<SocketTransportOptions>(KestrelSetup.Configure);
        builder.Services.AddSingleton<IConnectionListenerFactory, LimitedListenerFactory>();
        return builder.Build();
    }
}
