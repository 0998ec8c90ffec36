using System.Net;
using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that return the documentation of this version. GET /_emulator/docs lists the pages.</summary>
internal static class DocumentationControl
{
    public const string Path = "/docs";

    private const string Prefix = "NomadNodes.Docs.";

    private static readonly EndpointDoc List = ControlDocs.Call(
        "List the pages of the documentation",
        "An HTML page with links.",
        null,
        new ResponseDoc(200, "The pages.", "text/html", "<ul>…</ul>"));

    private static readonly EndpointDoc Show = ControlDocs.Named(
        "Read a page of the documentation",
        "Markdown, sent as plain text so that browsers show it.",
        "The page's name.",
        "control-api.md",
        new ResponseDoc(200, "The page.", "text/plain", "# The control API"),
        "The page 'x' does not exist. The pages are README.md, control-api.md.");

    private static Assembly Assembly => typeof(DocumentationControl).Assembly;

    public static void MapDocumentation(this IEndpointRouteBuilder control)
    {
        control.MapGet(Path, ListAsync).Describe(() => List);
        control.MapGet(Path + "/{name}", ShowAsync).Describe(() => Show);
    }

    private static List<string> Names() =>
    [
        .. Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .Order(StringComparer.OrdinalIgnoreCase),
    ];

    private static async Task ListAsync(HttpContext context)
    {
        var links = new List<string>();
        foreach (var name in Names())
        {
            links.Add($"<li><a href=\"{ControlApi.Prefix}{Path}/{name}\">{WebUtility.HtmlEncode(await TitleOfAsync(name))}</a></li>");
        }

        context.Response.ContentType = "text/html; charset=utf-8";
        await context.Response.WriteAsync(
            "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>NomadNodes "
                + $"documentation</title></head>\n<body><h1>Documentation</h1>\n<ul>\n{string.Join('\n', links)}\n</ul></body></html>\n",
            context.RequestAborted);
    }

    private static async Task ShowAsync(HttpContext context)
    {
        var name = (string)context.Request.RouteValues["name"]!;
        var names = Names();
        if (!names.Contains(name))
        {
            await ControlJson.RejectAsync(context, new ApiError(StatusCodes.Status404NotFound, Suggestion.NotFound("page", name, names)));
            return;
        }

        context.Response.ContentType = "text/plain; charset=utf-8";
        await using var page = Open(name);
        await page.CopyToAsync(context.Response.Body, context.RequestAborted);
    }

    // The first line is the heading.
    private static async Task<string> TitleOfAsync(string name)
    {
        using var reader = new StreamReader(Open(name));
        return (await reader.ReadLineAsync())?.TrimStart('#', ' ') ?? name;
    }

    private static Stream Open(string name) => Assembly.GetManifestResourceStream(Prefix + name)!;
}
