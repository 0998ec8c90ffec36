using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace NomadNodes.Http;

/// <summary>The cross-origin (CORS) policy of a path. All endpoints of the path have this metadata.</summary>
/// <param name="Methods">The methods to allow.</param>
internal sealed record CrossOrigin(IReadOnlyList<string> Methods)
{
    public static readonly CrossOrigin Reads = new([HttpMethods.Head, HttpMethods.Get]);

    public static readonly CrossOrigin Everything = new([HttpMethods.Head, HttpMethods.Get, HttpMethods.Put, HttpMethods.Delete]);

    /// <summary>Sets the headers. Returns true if the request was a preflight request, which is then complete.</summary>
    internal bool Apply(HttpContext context)
    {
        var headers = context.Request.Headers;
        var wanted = headers["Access-Control-Request-Method"].ToString();
        var asks = context.Request.Method == HttpMethods.Options && headers.Origin.Count > 0 && wanted.Length > 0;
        var response = context.Response.Headers;
        response.Vary = StringValues.Concat(
            response.Vary,
            asks ? "Origin, Access-Control-Request-Method, Access-Control-Request-Headers" : "Origin");
        if (headers.Origin.Count > 0 && (!asks || Methods.Contains(wanted)))
        {
            Allow(headers, response, asks, wanted);
        }

        if (asks)
        {
            context.Response.StatusCode = StatusCodes.Status204NoContent;
        }

        return asks;
    }

    private static void Allow(IHeaderDictionary headers, IHeaderDictionary response, bool asks, string wanted)
    {
        response.AccessControlAllowOrigin = "*";
        response.AccessControlAllowCredentials = "true";
        if (!asks)
        {
            return;
        }

        response.AccessControlAllowMethods = wanted;
        if (headers.AccessControlRequestHeaders.Count > 0)
        {
            response.AccessControlAllowHeaders =
                headers.AccessControlRequestHeaders.Select(names => HeaderText.OfBytes(names!)).ToArray();
        }
    }
}
