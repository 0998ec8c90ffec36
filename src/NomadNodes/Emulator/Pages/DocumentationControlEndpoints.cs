using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Pages;

/// <summary>The endpoints that return the documentation of this version.</summary>
internal static class DocumentationControlEndpoints
{
    public const string Path = "/docs";

    public static void MapDocumentation(this RouteGroupBuilder control)
    {
        control.MapGet(Path, List).WithMetadata(new DocumentationEndpoint()).Describe(() => DocumentationDocs.List);
        control.MapGet(Path + "/{name}", Show).WithMetadata(new DocumentationEndpoint()).Describe(() => DocumentationDocs.Show);
    }

    private static ContentHttpResult List()
    {
        var links = Names().Select(name =>
            $"<li><a href=\"{ControlApi.Prefix}{Path}/{name}\">{WebUtility.HtmlEncode(TitleOf(name))}</a></li>");
        return TypedResults.Text(
            "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>NomadNodes "
                + $"documentation</title><link rel=\"icon\" href=\"{DashboardFile.Address}icon.svg\"></head>\n"
                + $"<body><h1>Documentation</h1>\n<ul>\n{string.Join('\n', links)}\n</ul></body></html>\n",
            "text/html; charset=utf-8");
    }

    private static Results<FileStreamHttpResult, ControlError> Show(string name)
    {
        var names = Names();
        return !names.Contains(name)
            ? new ControlError([Suggestion.NotFound("page", name, names)], StatusCodes.Status404NotFound)
            : TypedResults.Stream(EmbeddedPages.Open(name), "text/plain; charset=utf-8");
    }

    public static List<string> Names() => [.. EmbeddedPages.Names.Order(StringComparer.OrdinalIgnoreCase)];

    public static string Read(string name)
    {
        using var reader = new StreamReader(EmbeddedPages.Open(name));
        return reader.ReadToEnd();
    }

    // The first line is the heading.
    private static string TitleOf(string name) => Read(name).Split('\n', 2)[0].TrimStart('#', ' ').TrimEnd();
}

/// <summary>Marks the documentation. It has no secret, and a link cannot send Control:Token, so it needs none.</summary>
internal sealed class DocumentationEndpoint;
