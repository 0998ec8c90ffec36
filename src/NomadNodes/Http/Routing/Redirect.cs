using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>A redirect as Go sends it: with the original query and, for GET, one line of HTML.</summary>
internal static class Redirect
{
    internal static readonly StringValues Html = "text/html; charset=utf-8";

    /// <summary>Redirects the request.</summary>
    /// <param name="context">The request, whose query is added to the path.</param>
    /// <param name="path">The escaped path.</param>
    internal static Task SendAsync(HttpContext context, string path)
    {
        var location = string.Concat(path, RawTarget.Query(RawTarget.Of(context)));
        var status = OlderRequest.VersionOf(context).Has(VersionRules.RedirectsArePermanent)
            ? StatusCodes.Status301MovedPermanently
            : StatusCodes.Status307TemporaryRedirect;
        context.Response.StatusCode = status;
        context.Response.Headers.Location = HeaderText.OfBytes(location);
        return context.Request.Method switch
        {
            "GET" => ResponseWriter.WriteAsync(context, Html, Page(location, status)),
            "HEAD" => ResponseWriter.WriteAsync(context, Html, default),
            _ => ResponseWriter.WriteEmptyAsync(context),
        };
    }

    private static byte[] Page(string location, int status) =>
        Encoding.UTF8.GetBytes($"<a href=\"{Escape(location)}\">{ReasonPhrases.GetReasonPhrase(status)}</a>.\n\n");

    private static string Escape(string text) => text
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal)
        .Replace("\"", "&#34;", StringComparison.Ordinal)
        .Replace("'", "&#39;", StringComparison.Ordinal);
}
