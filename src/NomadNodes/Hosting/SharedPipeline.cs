using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>
/// One pipeline for all servers in a test's process, and for the ports of clusters. Building the route table takes several times as long
/// as the rest of a start. The pipeline belongs to an application that never starts, so it keeps no server in memory.
/// </summary>
internal static class SharedPipeline
{
    private static readonly Lazy<(RequestDelegate Handler, IEndpointRouteBuilder Routes)> Built = new(Build);

    public static RequestDelegate Handler => Built.Value.Handler;

    public static IEnumerable<RouteEndpoint> Endpoints =>
        Built.Value.Routes.DataSources.SelectMany(source => source.Endpoints).Cast<RouteEndpoint>();

    private static (RequestDelegate, IEndpointRouteBuilder) Build()
    {
        var app = NomadHost.CreateBuilder().AddNomad(new ServerOptions(new ServerSettings())).Build().UseNomad();
        // A host adds this middleware when it starts.
        return (app.UseEndpoints(static _ => { }).Build(), app);
    }
}
