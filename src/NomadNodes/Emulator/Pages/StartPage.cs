using System.Net.Http.Headers;
using System.Text;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Pages;

/// <summary>
/// Sends users who open the server's address in a browser to the dashboard, or shows links if it is off. Other clients receive the
/// redirect of a real server.
/// </summary>
internal sealed class StartPage(ServerSettings settings, CurrentMode mode) : IMiddleware
{
    private const string Html = "text/html";

    public static bool IsBrowserAtRoot(HttpContext context) => context.Request is { Path.Value: "/" } request && IsPageRequest(request);

    public static bool IsPageRequest(HttpRequest request) =>
        (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method)) && AcceptsHtml(request);

    /// <summary>The address keeps the query, which can select a cluster.</summary>
    public static string DashboardAddressFor(HttpRequest request) => $"{DashboardFile.Address}{QueryString.Create(request.Query)}";

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (settings.Control.Access is ControlAccess.Off)
        {
            return WriteAsync(context.Response, Text());
        }

        context.Response.Headers.Vary = "Accept";
        context.Response.Redirect(DashboardAddressFor(context.Request));
        return Task.CompletedTask;
    }

    // Clients that accept every type, such as curl, do not request a page.
    public static bool AcceptsHtml(HttpRequest request) => request.Headers.Accept.ToString().Split(',').Any(part =>
        MediaTypeWithQualityHeaderValue.TryParse(part, out var type)
        && Html.Equals(type.MediaType, StringComparison.OrdinalIgnoreCase)
        && type.Quality is not 0);

    public static async Task WriteAsync(HttpResponse response, string html)
    {
        var page = Encoding.UTF8.GetBytes(html);
        response.Headers.Vary = "Accept";
        response.ContentType = Html + "; charset=utf-8";
        response.ContentLength = page.Length;
        if (!HttpMethods.IsHead(response.HttpContext.Request.Method))
        {
            await response.Body.WriteAsync(page, response.HttpContext.RequestAborted);
        }
    }

    private string Text() => $"""
        <!DOCTYPE html>
        <html lang="en">
        <head><meta charset="utf-8"><title>NomadNodes</title></head>
        <body>
        <h1>NomadNodes {ProductVersion.Text}</h1>
        <p>This server responds like a Nomad v{mode.Value.Version.Label} cluster. It does not include Nomad's web interface.</p>
        <ul>
        <li><a href="/swagger/index.html">API description</a>: all requests, to read and to try out</li>
        <li>The dashboard, the control API and the documentation are off (setting Control:Access).</li>
        <li><a href="/v1/nodes?pretty">Nodes</a>, <a href="/v1/node/pools?pretty">node pools</a> and <a href="/v1/jobs?pretty">jobs</a> as JSON</li>
        </ul>
        </body>
        </html>

        """;
}
