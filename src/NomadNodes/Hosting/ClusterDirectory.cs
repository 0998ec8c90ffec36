using System.Collections.Concurrent;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Emulator;
using NomadNodes.Errors;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>The clusters of a server besides the default cluster. All of them are in memory.</summary>
/// <param name="services">The services of the server.</param>
/// <param name="settings">The settings of the server.</param>
/// <param name="seeds">The available seeds.</param>
/// <param name="time">The source of real time.</param>
/// <param name="streamTime">The source of time for the heartbeats of event streams.</param>
/// <param name="tls">The TLS options for the ports of clusters, or null for plain HTTP.</param>
/// <param name="followed">The provider of the time for clusters without clock options, or null to use the settings.</param>
internal sealed class ClusterDirectory(
    ServerServices services,
    ServerSettings settings,
    SeedCatalog seeds,
    TimeProvider time,
    TimeProvider streamTime,
    HttpsConnectionAdapterOptions? tls,
    TimeProvider? followed = null,
    RequestDelegate? dashboard = null) : IClusterDirectory, IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, HostedCluster> _clusters = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<Task, HostedCluster> _closing = new();
    // The first request can arrive before the address is known.
    private readonly TaskCompletionSource<Uri> _address = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _count;
    private volatile bool _isStopping;

    public IReadOnlyList<string> Names => [.. _clusters.Keys.Order(StringComparer.Ordinal)];

    /// <summary>Sets the address on which the server listens.</summary>
    public void SetAddress(Uri address) => _address.SetResult(address);

    public Uri AddressOf(string name) => new UriBuilder(_address.Task.Result) { Host = name + ClusterHosts.Suffix }.Uri;

    public Uri? PortAddressOf(string name) => Find(name)?.PortAddress;

    /// <summary>Returns null if the cluster does not exist.</summary>
    public HostedCluster? Find(string name) => _clusters.GetValueOrDefault(name);

    public async Task<Outcome<Uri>> AddAsync(string name, NewClusterOptions options, string host)
    {
        if (_clusters.ContainsKey(name))
        {
            return ClusterErrors.Exists(name);
        }

        if (Interlocked.Increment(ref _count) > settings.Control.MaxClusters)
        {
            Interlocked.Decrement(ref _count);
            return ClusterErrors.TooMany(settings.Control.MaxClusters);
        }

        try
        {
            if (await OpenAsync(name, options, host) is not { } error)
            {
                return AddressOf(name);
            }

            Interlocked.Decrement(ref _count);
            return error;
        }
        catch
        {
            Interlocked.Decrement(ref _count);
            throw;
        }
    }

    public Task<Cluster> OpenTemporaryAsync(DateTimeOffset start)
    {
        var options = new NewClusterOptions(
            new ModeOverrides(SeedFiles.Empty, SimulationMode.Auto, Acl: false),
            ClockMode.Manual,
            Start: start);
        var clusterSettings = options.ApplyTo(settings) with { Client = settings.Client with { Enabled = false } };
        return Cluster.OpenAsync(clusterSettings, time, streamTime, seeds, NullLoggerFactory.Instance);
    }

    public async Task<ApiError?> RemoveAsync(string name, HttpContext context)
    {
        if (!_clusters.TryRemove(name, out var cluster))
        {
            return ClusterErrors.Missing(name, Names);
        }

        var closing = Close(cluster);
        // If the request was sent to the cluster that it removes, the removal waits for the response, and not the other way round.
        if (context.Features.Get<HostedCluster>() != cluster)
        {
            await closing;
        }

        return null;
    }

    /// <summary>Ends all blocking queries and event streams of all clusters, because the server is stopping.</summary>
    public void EndWaits()
    {
        _isStopping = true;
        foreach (var name in _clusters.Keys)
        {
            if (_clusters.TryRemove(name, out var cluster))
            {
                _ = Close(cluster);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        EndWaits();
        await Task.WhenAll(_closing.Keys);
    }

    private async Task<ApiError?> OpenAsync(string name, NewClusterOptions options, string host)
    {
        var clusterSettings = options.ApplyTo(settings);
        var address = await _address.Task;
        var cluster = await Cluster.OpenAsync(
            clusterSettings,
            time,
            streamTime,
            seeds,
            services.Log.Factory,
            options.Clock is null ? followed : null);
        var hosted = new HostedCluster(cluster, new ClusterPipeline(services, clusterSettings, cluster, this, dashboard, name));
        if (options.Port is { } port && await ListenAsync(hosted, name, port, host) is { } error)
        {
            await cluster.DisposeAsync();
            return error;
        }

        if (!_clusters.TryAdd(name, hosted))
        {
            await hosted.CloseAsync(time);
            return ClusterErrors.Exists(name);
        }

        await cluster.OnListeningAsync(address);
        // If the server stops at the same time, either the stop finds the new cluster, or this code sees that the server is stopping.
        if (!_isStopping || !_clusters.TryRemove(name, out _))
        {
            return null;
        }

        await Close(hosted);
        return ClusterErrors.Stopping;
    }

    private async Task<ApiError?> ListenAsync(HostedCluster cluster, string name, int port, string host)
    {
        try
        {
            cluster.Port = await WebServer.StartAsync(settings.Http with { Port = port }, tls, services, Respond);
            cluster.PortAddress = cluster.Port.AddressFor(host);
            return null;
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            return ClusterErrors.PortInUse(port, error.GetBaseException().Message);
        }

        // The port selects the cluster, and the Host header is ignored. X-Emulator-Cluster with another name is probably a mistake.
        Task Respond(HttpContext context) =>
            context.Request.Headers.TryGetValue(ClusterHosts.Header, out var named)
                && named.ToString() is { Length: > 0 } other
                && !other.Equals(name, StringComparison.OrdinalIgnoreCase)
                ? ControlJson.RejectAsync(context, ClusterErrors.OtherPort(name, other))
                : cluster.RespondOrNull(context) ?? ControlJson.RejectAsync(context, ClusterErrors.NotFoundAtAddress(name));
    }

    private Task Close(HostedCluster cluster)
    {
        Interlocked.Decrement(ref _count);
        var closing = cluster.CloseAsync(time);
        // A failed task stays in the list, so that its exception is reported when the server is disposed.
        if (_closing.TryAdd(closing, cluster))
        {
            closing.ContinueWith(
                done => _closing.TryRemove(done, out _), default, TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);
        }

        return closing;
    }
}
