using System.Collections.Frozen;
using System.Reflection;

namespace NomadNodes.Cli.Dashboard;

/// <summary>Sends the files of the dashboard, which are resources of this program.</summary>
internal static class DashboardFiles
{
    private const string Prefix = "Dashboard.";
    private const string Index = "index.html";

    private static readonly Assembly Program = typeof(DashboardFiles).Assembly;

    private static readonly FrozenSet<string> Names =
        Program.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .ToFrozenSet();

    private static readonly string Version = $"\"{Program.ManifestModule.ModuleVersionId:N}\"";

    public static async Task SendAsync(HttpContext context)
    {
        var name = context.Request.RouteValues["file"] as string ?? Index;
        var response = context.Response;
        if (!Names.Contains(name))
        {
            response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        // The page can change the cluster: no other page may show it in a frame, and it runs only its own files.
        response.Headers.ContentSecurityPolicy = "default-src 'self'; frame-ancestors 'none'";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.CacheControl = "no-cache";
        response.Headers.ETag = Version;
        if (context.Request.Headers.IfNoneMatch == Version)
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        response.ContentType = TypeOf(name);
        await using var content = Program.GetManifestResourceStream(Prefix + name)!;
        response.ContentLength = content.Length;
        await content.CopyToAsync(response.Body, context.RequestAborted);
    }

    private static string TypeOf(string name) => Path.GetExtension(name) switch
    {
        ".html" => "text/html; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".css" => "text/css; charset=utf-8",
        _ => "image/svg+xml",
    };
}
