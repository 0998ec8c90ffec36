using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

internal static class HttpPipeline
{
    /// <summary>Adds the middleware that every request passes first. After it, the endpoint of the request is known.</summary>
    internal static void UseNomadHttp(
        this IApplicationBuilder app, EndpointRoutes routes, RequestCounters counters, ResponseHeaders headers, UrlSecrets? secrets = null)
    {
        app.UseMiddleware<ExceptionHandling>(secrets ?? UrlSecrets.None);
        app.UseMiddleware<GoMux>(routes, counters, headers);
    }

    /// <summary>Adds the last middleware, which runs the endpoint.</summary>
    internal static void RunEndpoint(this IApplicationBuilder app) => app.Run(static context =>
    {
        if (context.GetEndpoint()?.RequestDelegate is { } response)
        {
            return response(context);
        }

        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    });
}
