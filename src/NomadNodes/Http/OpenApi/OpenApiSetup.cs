using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>
/// Maps the API document to /openapi/v1.json and its page to /swagger. These paths and /_emulator are the only paths that a real server
/// does not have.
/// </summary>
internal static class OpenApiSetup
{
    public const string Document = "/openapi/v1.json";

    // A copy of the program's document. The package that generates it would collide with those of a user's service.
    private const string Resource = "NomadNodes.OpenApi.v1.json";

    private static readonly PathString Page = "/swagger";

    /// <summary>Maps the embedded document. An endpoint that the host maps to the same path takes precedence.</summary>
    public static void MapApiDocument(this IEndpointRouteBuilder app) => app.MapGet(Document, GetDocument).WithOrder(1);

    public static void UseApiPage(this IApplicationBuilder app) => app.Use(next =>
    {
        var page = new Lazy<RequestDelegate>(() => PageOver(app.New(), next));
        return context => context.Request.Path.StartsWithSegments(Page) ? page.Value(context) : next(context);
    });

    // Creates the page at the first request, so that it does not slow down the start.
    private static RequestDelegate PageOver(IApplicationBuilder branch, RequestDelegate next)
    {
        branch.UseSwaggerUI(page =>
        {
            page.RoutePrefix = Page.Value!.TrimStart('/');
            page.SwaggerEndpoint(Document, "NomadNodes");
            page.DocumentTitle = "NomadNodes";
        });
        branch.Run(next);
        return branch.Build();
    }

    private static FileStreamHttpResult GetDocument() =>
        TypedResults.Stream(EmbeddedFiles.Open(Resource), "application/json; charset=utf-8");
}
