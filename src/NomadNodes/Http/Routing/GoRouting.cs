using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Http;

/// <summary>
/// Adds the rules of Go's router to ASP.NET Core's routing. Routing alone decodes paths, removes dot segments, ignores letter case and
/// ends a parameter at a slash. A real server does none of this.
/// </summary>
internal static class GoRouting
{
    public static IServiceCollection AddGoRouting(this IServiceCollection services) => services
        .AddRoutingCore()
        .AddSingleton<MatcherPolicy, GoRoutePolicy>()
        .AddScoped<GoPathMiddleware>()
        .AddScoped<GoRouteMiddleware>();

    public static IApplicationBuilder UseGoRouting(this IApplicationBuilder app) =>
        app.UseMiddleware<GoPathMiddleware>().UseRouting().UseMiddleware<GoRouteMiddleware>();

    /// <summary>Makes the parameter of each template a catch-all. <see cref="GoRoutePolicy"/> then selects by the suffix.</summary>
    public static RouteGroupBuilder WithGoRoutes(this RouteGroupBuilder group)
    {
        ((IEndpointConventionBuilder)group).Finally(static builder =>
        {
            var endpoint = (RouteEndpointBuilder)builder;
            var route = GoRoute.Parse(endpoint.RoutePattern.RawText!);
            endpoint.Metadata.Add(route);
            if (route.Parameter is not null)
            {
                endpoint.RoutePattern = RoutePatternFactory.Parse($"{route.Prefix}{{**{route.Parameter}}}");
            }
        });
        return group;
    }

    /// <summary>Gets the template with which an endpoint was mapped.</summary>
    public static string TemplateOf(RouteEndpoint endpoint) =>
        endpoint.Metadata.GetMetadata<GoRoute>()?.Template ?? "/" + endpoint.RoutePattern.RawText!.Trim('/');
}
