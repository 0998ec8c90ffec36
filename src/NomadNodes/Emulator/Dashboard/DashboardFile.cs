using System.Collections.Frozen;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Dashboard;

/// <summary>Sends a file of the dashboard, which is a resource of this assembly.</summary>
internal sealed class DashboardFile(string name) : IResult
{
    /// <summary>The path under which the files are.</summary>
    public const string Address = ControlApi.Prefix + "/ui/";

    private const string Prefix = "NomadNodes.Dashboard.";

    private static readonly FrozenSet<string> Names =
        EmbeddedFiles.Names
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .ToFrozenSet();

    private static readonly string Version = $"\"{typeof(DashboardFile).Assembly.ManifestModule.ModuleVersionId:N}\"";

    public static IResult? Find(string name) => Names.Contains(name) ? new DashboardFile(name) : null;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        // The page can change the cluster: no other page may show it in a frame, and it runs only its own files.
        response.Headers.ContentSecurityPolicy = "default-src 'self'; frame-ancestors 'none'";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.CacheControl = "no-cache";
        response.Headers.ETag = Version;
        if (httpContext.Request.Headers.IfNoneMatch == Version)
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        response.ContentType = TypeOf(name);
        await using var content = EmbeddedFiles.Open(Prefix + name);
        response.ContentLength = content.Length;
        await content.CopyToAsync(response.Body, httpContext.RequestAborted);
    }

    private static string TypeOf(string name) => Path.GetExtension(name) switch
    {
        ".html" => "text/html; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".css" => "text/css; charset=utf-8",
        _ => "image/svg+xml",
    };
}
