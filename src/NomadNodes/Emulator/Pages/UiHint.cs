using System.Net;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Pages;

/// <summary>
/// Shows a link to the dashboard when a browser opens Nomad's web interface, as the links of the nomad command do. Other clients receive
/// the response of a real server.
/// </summary>
internal sealed class UiHint(ServerSettings settings) : IMiddleware
{
    public static bool IsBrowserAtUi(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/ui", StringComparison.Ordinal) && StartPage.IsPageRequest(context.Request);

    public Task InvokeAsync(HttpContext context, RequestDelegate next) => settings.Control.Access is ControlAccess.Off
        ? next(context)
        : StartPage.WriteAsync(context.Response, Page(StartPage.DashboardAddressFor(context.Request)));

    private static string Page(string dashboard) => $"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
        <title>NomadNodes</title><link rel="icon" href="{DashboardFile.Address}icon.svg">
        </head>
        <body>
        <p>Nomad UI is disabled</p>
        <p>This server is NomadNodes.
        Its <a href="{WebUtility.HtmlEncode(dashboard)}">dashboard</a> shows the nodes, node pools and jobs.</p>
        </body>
        </html>

        """;
}
