using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Http;

internal static class HttpPipeline
{
    /// <summary>Adds the middleware that every request passes first. After it, the endpoint of the request is known.</summary>
    internal static void UseNomadHttp(
        this IApplicationBuilder app, EndpointRoutes routes, RequestCounters counters, ResponseHeaders headers, UrlSecrets? secrets = null)
    {
        app.Use(next => new ExceptionHandling(next, app.CreateLogger<ExceptionHandling>(), secrets ?? UrlSecrets.None).InvokeAsync);
        app.Use(next => new GoMux(next, routes, counters, headers).InvokeAsync);
    }

    internal static ILogger<T> CreateLogger<T>(this IApplicationBuilder app) =>
        app.ApplicationServices.GetRequiredService<ILoggerFactory>().CreateLogger<T>();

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
