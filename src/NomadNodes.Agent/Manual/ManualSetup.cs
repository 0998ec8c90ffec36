using Microsoft.AspNetCore.Http.HttpResults;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Emulator.Pages;

namespace NomadNodes.Cli.Manual;

/// <summary>Serves the documentation as HTML under /_emulator/manual. The library serves only its Markdown.</summary>
internal static class ManualSetup
{
    public const string Address = ControlApi.Prefix + "/manual/";

    private const string MarkdownAddress = ControlApi.Prefix + DocumentationControlEndpoints.Path;

    /// <summary>
    /// Sends browsers from the Markdown to the manual. It comes before the guard of the control API, which rejects links on other sites.
    /// </summary>
    public static void UseManualRedirect(this IApplicationBuilder app) => app.Use(next => context =>
    {
        if (context.Request.Path.StartsWithSegments(MarkdownAddress, out var rest) && HttpMethods.IsGet(context.Request.Method))
        {
            context.Response.Headers.Vary = "Accept";
            if (StartPage.AcceptsHtml(context.Request))
            {
                var page = ManualFiles.PathOf(rest.ToUriComponent().TrimStart('/'));
                context.Response.Redirect($"{Address}{page}{QueryString.Create(context.Request.Query)}");
                return Task.CompletedTask;
            }
        }

        return next(context);
    });

    // A RequestDelegate needs no compiling at the start, and Markdig is loaded by the first request.
    public static void MapManual(this IEndpointRouteBuilder app) =>
        app.MapGet(Address + "{**path}", SendAsync).WithMetadata(new ControlEndpoint(), new DashboardEndpoint());

    private static Task SendAsync(HttpContext context)
    {
        // The pages have the origin of the control API, so they run only their own script. Markdig aligns table cells with inline styles.
        context.Response.Headers.ContentSecurityPolicy = "default-src 'self'; style-src 'self' 'unsafe-inline'";
        return Find(context.GetRouteValue("path") as string ?? "").ExecuteAsync(context);
    }

    private static IResult Find(string path) =>
        path.Length == 0 ? Html(ManualLayout.Of(ManualContents.Beginning.Page))
        : ManualPage.All.FirstOrDefault(page => page.Path == path) is { } page ? Html(ManualLayout.Of(page))
        : ManualFiles.FindAsset(path) ?? Html(ManualLayout.NotFound(path), StatusCodes.Status404NotFound);

    private static ContentHttpResult Html(string page, int status = StatusCodes.Status200OK) =>
        TypedResults.Text(page, "text/html; charset=utf-8", statusCode: status);
}
