using System.Globalization;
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

    public static IEnumerable<RouteEndpoint> Endpoints =>
        Built.Value.Routes.DataSources.SelectMany(source => source.Endpoints).Cast<RouteEndpoint>();

    /// <summary>Builds an application that passes its requests to the pipeline.</summary>
    public static Task<WebApplication> BuildAsync(WebApplicationBuilder builder)
    {
        // WebApplicationFactory takes a host that is built in its execution context for that of the service under test.
        using (ExecutionContext.SuppressFlow())
        {
            return Task.Run(() =>
            {
                var app = builder.Build();
                app.Use(InInvariantCultureAsync);
                app.UseClusterSelection().Run(Built.Value.Handler);
                return app;
            });
        }
    }

    // A request begins with the culture of the test's process, which can have another minus sign, decimal separator or calendar.
    private static Task InInvariantCultureAsync(HttpContext context, RequestDelegate next)
    {
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        return next(context);
    }

    private static (RequestDelegate, IEndpointRouteBuilder) Build()
    {
        var app = NomadHost.CreateBuilder().AddNomad(new ServerOptions(new ServerSettings())).Build().UseClusterPipeline();
        // A host adds this middleware when it starts.
        return (app.UseEndpoints(static _ => { }).Build(), app);
    }
}
