using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Acl;
using NomadNodes.Agent;
using NomadNodes.Allocations;
using NomadNodes.Deployments;
using NomadNodes.Emulator.Api;
using NomadNodes.Emulator.Pages;
using NomadNodes.Emulator.Traffic;
using NomadNodes.Evaluations;
using NomadNodes.Events;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Namespaces;
using NomadNodes.NodePools;
using NomadNodes.Nodes;
using NomadNodes.ServiceDiscovery;
using NomadNodes.Variables;

namespace NomadNodes.Hosting;

/// <summary>
/// The middleware and the endpoints of a server. They keep no state: each request gets its services from the scope of its cluster.
/// </summary>
internal static class NomadPipeline
{
    public static WebApplication UseNomad(this WebApplication app) => app.UseClusterSelection().UseClusterPipeline();

    public static WebApplication UseClusterSelection(this WebApplication app)
    {
        // Before the selection, because the error for an unknown cluster also leaves a body unread.
        app.Use(WithheldBody.InvokeAsync);
        // UseMiddleware would create a scope for each request only to find this singleton.
        app.Use(app.Services.GetRequiredService<ClusterSelection>().InvokeAsync);
        return app;
    }

    public static WebApplication UseClusterPipeline(this WebApplication app)
    {
        IEndpointRouteBuilder routes = app;
        routes.DataSources.Add(new RouteTable(routes, MapEndpoints));

        // First in the cluster, so that the log has the final result.
        app.UseMiddleware<RequestLog>();
        // Before the journal: a person who opens the address is not a client of the cluster.
        app.UseWhen(StartPage.IsBrowserAtRoot, static root => root.UseMiddleware<StartPage>());
        app.UseWhen(UiHint.IsBrowserAtUi, static ui => ui.UseMiddleware<UiHint>());
        // Before all code that responds to clients, so that the journal contains what they receive.
        app.UseMiddleware<TrafficMiddleware>();
        app.UseMiddleware<ExceptionHandling>();
        app.UseGoRouting();
        app.UseWhen(ControlGuard.IsControl, static control => control.UseMiddleware<ControlGuard>());
        app.UseSwaggerPage();
        app.UseMiddleware<SimulationMiddleware>();
        return app;
    }

    private static void MapEndpoints(IEndpointRouteBuilder app)
    {
        var root = app.MapGroup("").WithGoRoutes().RejectMalformedArguments();
        var v1 = root.MapGroup("/v1");
        v1.MapNodes();
        v1.MapNodePools();
        v1.MapJobs();
        v1.MapJobRegistration();
        v1.MapJobActions();
        v1.MapJobVersions();
        v1.MapJobLaunches();
        v1.MapScaling();
        v1.MapServices();
        v1.MapAllocations();
        v1.MapEvaluations();
        v1.MapDeployments();
        v1.MapAclTokens();
        v1.MapAclPolicies();
        v1.MapAclRoles();
        v1.MapAclAuthMethods();
        v1.MapAclBindingRules();
        v1.MapNamespaces();
        v1.MapVariables();
        v1.MapStatus();
        v1.MapAgent();
        v1.MapProfiles();
        v1.MapMonitor();
        v1.MapOperator();
        v1.MapSearch();
        v1.MapNodeClients();
        v1.MapFileSystem();
        v1.MapEmptyLists();
        v1.MapMetrics();
        v1.MapSystem();
        v1.MapEnterprise();
        v1.MapUnserved();
        v1.MapEventStream();
        root.MapKeys();
        root.MapUiPages();

        app.MapControl();
        app.MapApiDocument();
    }
}
