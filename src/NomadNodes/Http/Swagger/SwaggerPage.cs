using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Swashbuckle.AspNetCore.SwaggerUI;

namespace NomadNodes.Http;

/// <summary>Serves Swagger UI at /swagger, with its own view of the API document.</summary>
internal static class SwaggerPage
{
    private const string Path = "/swagger";
    private const string Document = Path + "/page.json";
    private const string Script = Path + "/page.js";
    private const string Style = Path + "/page.css";

    public static void UseSwaggerPage(this IApplicationBuilder app) => app.Use(next =>
    {
        var page = new Lazy<RequestDelegate>(() => PageOver(app.New(), next));
        return context => context.Request.Path.StartsWithSegments(Path) ? page.Value(context) : next(context);
    });

    // Creates the page at the first request, so that it does not slow down the start.
    private static RequestDelegate PageOver(IApplicationBuilder branch, RequestDelegate next)
    {
        branch.Use(rest => context => FindFile(context.Request)?.ExecuteAsync(context) ?? rest(context));
        branch.UseSwaggerUI(page =>
        {
            page.RoutePrefix = Path.TrimStart('/');
            page.SwaggerEndpoint(Document, "NomadNodes");
            page.DocumentTitle = "NomadNodes";
            page.DocExpansion(DocExpansion.None);
            page.DefaultModelsExpandDepth(-1);
            page.DefaultModelExpandDepth(2);
            page.EnableDeepLinking();
            // Highlighting a large response, such as the exported state, takes seconds.
            page.ConfigObject.AdditionalItems["syntaxHighlight"] = false;
            page.HeadContent = """<meta name="viewport" content="width=device-width, initial-scale=1">""";
            page.InjectStylesheet(Style);
            // Without the origin, Chromium can load the script from another port whose Swagger page it has shown before.
            page.UseRequestInterceptor(
                $"function (request) {{ return import(`${{location.origin}}{Script}`).then(page => page.intercept(request)); }}");
        });
        branch.Run(next);
        return branch.Build();
    }

    private static IResult? FindFile(HttpRequest request) => !HttpMethods.IsGet(request.Method) ? null : request.Path.Value switch
    {
        // The redirect of Swagger UI would drop the query, which selects the cluster.
        Path or Path + "/" => TypedResults.Redirect($"{Path}/index.html{QueryString.Create(request.Query)}"),
        Document => TypedResults.Bytes(SwaggerDocument.Json, "application/json; charset=utf-8"),
        Script or Path + "/session.js" or Path + "/steps.js" or Path + "/streams.js" => Embedded(request, "text/javascript"),
        Style => Embedded(request, "text/css"),
        _ => null,
    };

    private static FileStreamHttpResult Embedded(HttpRequest request, string type) =>
        TypedResults.Stream(EmbeddedFiles.Open($"NomadNodes.Swagger.{request.Path.Value![(Path.Length + 1)..]}"), $"{type}; charset=utf-8");
}
