using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>The middleware pipeline of one cluster.</summary>
internal sealed class ClusterPipeline
{
    private readonly ServerServices _services;
    private readonly EndpointRoutes _routes;
    private readonly RequestCounters _counters;

    /// <param name="services">The services of the server.</param>
    /// <param name="settings">The validated settings.</param>
    /// <param name="cluster">The cluster.</param>
    /// <param name="clusters">The clusters that the control API manages.</param>
    /// <param name="dashboard">Sends the files of the dashboard. Null if the program has none.</param>
    /// <param name="name">The name of the cluster in the log. It is empty for the default cluster.</param>
    public ClusterPipeline(
        ServerServices services,
        ServerSettings settings,
        Cluster cluster,
        IClusterDirectory clusters,
        RequestDelegate? dashboard = null,
        string name = "")
    {
        _services = services;
        _routes = new EndpointRoutes(services);
        _counters = new RequestCounters(cluster.Traffic.Secrets);
        Map(cluster, clusters, dashboard);
        var app = new ApplicationBuilder(services);
        Use(app, settings, cluster, name, dashboard is not null);
        Handler = app.Build();
    }

    /// <summary>Gets the delegate that handles a request.</summary>
    public RequestDelegate Handler { get; }

    /// <summary>Gets all endpoints.</summary>
    public IReadOnlyList<Endpoint> Endpoints => _routes.All;

    // The order is important: the request log comes first, so that it contains the final result.
    private void Use(ApplicationBuilder app, ServerSettings settings, Cluster cluster, string name, bool hasDashboard)
    {
        var secrets = cluster.Traffic.Secrets;
        app.Use(next => new RequestLog(next, app.CreateLogger<RequestLog>(), name, secrets).InvokeAsync);
        // Before the journal: a person who opens the address is not a client of the cluster.
        StartPage.Use(app, settings.Control, hasDashboard);
        app.UseTraffic(cluster.Traffic);
        app.UseNomadHttp(_routes, _counters, new ResponseHeaders(settings.AgentFile.ResponseHeaders), secrets);
        ControlGuard.Use(app, settings.Control);
        app.UseApiPage(() => _services.Container);
        if (cluster.Follower is { } follower)
        {
            app.Use(next => context => follower.CatchUpAsync(CancellationToken.None) is { IsCompletedSuccessfully: false } catchingUp
                ? RunAfterAsync(catchingUp, next, context)
                : next(context));
        }

        app.Use(next => new SettledResponses(next, cluster).InvokeAsync);
        app.RunEndpoint();
    }

    // Separate from the middleware, so that a blocked reader usually keeps one state machine less.
    private static async Task RunAfterAsync(Task first, RequestDelegate next, HttpContext context)
    {
        await first;
        await next(context);
    }

    private void Map(Cluster cluster, IClusterDirectory clusters, RequestDelegate? dashboard)
    {
        _routes.MapNomad(cluster.Services, _counters);
        _routes.MapControl(cluster.Services, cluster.Clock, cluster.Traffic, clusters, _counters);
        _routes.MapApiDocument();
        if (dashboard is not null)
        {
            _routes.MapDashboard(dashboard);
        }
    }
}
