using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace NomadNodes.Http;

/// <summary>A temporary redirect as Go sends it: status 307 with the original query and, for GET, one line of HTML.</summary>
internal static class Redirect
{
    internal static readonly StringValues Html = "text/html; charset=utf-8";

    /// <summary>Redirects the request.</summary>
    /// <param name="context">The request, whose query is added to the path.</param>
    /// <param name="path">The escaped path.</param>
    internal static Task SendAsync(HttpContext context, string path)
    {
        var location = string.Concat(path, RawTarget.Query(RawTarget.Of(context)));
        context.Response.StatusCode = StatusCodes.Status307TemporaryRedirect;
        context.Response.Headers.Location = HeaderText.OfBytes(location);
        return context.Request.Method switch
        {
            "GET" => ResponseWriter.WriteAsync(context, Html, Page(location)),
            "HEAD" => ResponseWriter.WriteAsync(context, Html, default),
            _ => ResponseWriter.WriteEmptyAsync(context),
        };
    }

    private static byte[] Page(string location) => Encoding.UTF8.GetBytes($"<a href=\"{Escape(location)}\">Temporary Redirect</a>.\n\n");

    private static string Escape(string text) => text
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal)
        .Replace("\"", "&#34;", StringComparison.Ordinal)
        .Replace("'", "&#39;", StringComparison.Ordinal);
}
