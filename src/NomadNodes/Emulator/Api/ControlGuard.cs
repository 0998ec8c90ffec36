using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Pages;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Api;

/// <summary>
/// Restricts the access to the control API. Web pages of other sites must never be able to use it, so only pages of this server, such as
/// /swagger, may send requests. Without a token, a request is also rejected if its Host header contains a name that the DNS of another site
/// could point to this server. The headers of proxies, such as X-Forwarded-For, are ignored.
/// </summary>
internal sealed class ControlGuard(ServerSettings server) : IMiddleware
{
    private const string PlainTarget = "The control API does not accept an absolute URL as the request target. Send the path alone.";
    private const string NoWebPages = "The control API does not accept requests from web pages of other sites. "
        + "This request has a foreign Origin or Sec-Fetch-Site header.";

    private static readonly ErrorForm JsonForm = new(static error => new ControlError(error));

    private readonly ControlSettings _settings = server.Control;

    // The check of the endpoint covers all spellings of a path. The check of the path covers unknown endpoints, so that their responses
    // reveal nothing.
    public static bool IsControl(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<ControlEndpoint>() is not null
        || context.Request.Path.StartsWithSegments(ControlApi.Prefix, StringComparison.OrdinalIgnoreCase);

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        context.Features.Set(JsonForm);
        return ErrorFor(context) is { } error ? SendAsync(context, error.Status, error.Reason) : RunAsync(context, next);
    }

    private static Task SendAsync(HttpContext context, int status, string reason) =>
        new ControlError([reason], status).ExecuteAsync(context);

    private static async Task RunAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        if (context.Response.HasStarted)
        {
            return;
        }

        var status = context.Response.StatusCode;
        if (status == StatusCodes.Status404NotFound)
        {
            var suggestion = HistoryCheckPath.SuggestRule(context.Request.Path);
            await SendAsync(context, status, $"The control API does not have this endpoint. /swagger lists all endpoints.{suggestion}");
        }
        else if (status == StatusCodes.Status405MethodNotAllowed)
        {
            await SendAsync(
                context,
                status,
                $"This endpoint of the control API accepts {context.Response.Headers.Allow}, not {context.Request.Method}.");
        }
    }

    private (int Status, string Reason)? ErrorFor(HttpContext context)
    {
        if (_settings.Access == ControlAccess.Off)
        {
            return (404, "The control API is off. Start the server with Control:Access loopback or any.");
        }

        if (_settings.Access == ControlAccess.Loopback && !IsLoopback(context.Connection.RemoteIpAddress))
        {
            return (
                403,
                "The control API accepts requests from this machine only. To open it to other machines, set Control:Access to any, and "
                    + "Control:Token to a secret. Without a token, everyone who reaches the server can change it and read its tokens.");
        }

        // Files without data, which a link on any page may open.
        if (context.GetEndpoint()?.Metadata.GetMetadata<DashboardEndpoint>() is not null)
        {
            return null;
        }

        if (IsFromOtherSite(context.Request))
        {
            return (403, NoWebPages);
        }
        // For an absolute URL, the server replaces the Host header with the host of the URL, so the header proves nothing.
        if (context.Features.Get<IHttpRequestFeature>()!.RawTarget is [not '/', ..])
        {
            return (403, PlainTarget);
        }

        if (_settings.Token.Length > 0)
        {
            return HasToken(context) || context.GetEndpoint()?.Metadata.GetMetadata<DocumentationEndpoint>() is not null
                ? null
                : (403, "The header X-Emulator-Token is missing or wrong. Send the value of the setting Control:Token.");
        }

        var host = context.Request.Host.Host;
        return IsKnownHost(host)
            ? null
            : (
                403,
                $"The control API does not accept the host name '{host}'. "
                    + "Use localhost or an IP address, or add the name to the setting Control:Hosts.");
    }

    private static bool IsLoopback(IPAddress? address) =>
        address is not null && IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address);

    // A page cannot set Sec-Fetch-Site, and a reverse proxy can change the scheme and the host, so that header decides. Browsers send it
    // only to HTTPS and to localhost. A page whose name was pointed to this server has the same origin, but not the token or a known host.
    private static bool IsFromOtherSite(HttpRequest request) => request.Headers["Sec-Fetch-Site"].ToString() switch
    {
        "same-origin" => false,
        "" or "none" => request.Headers.Origin.Count > 0 && !IsOwnOrigin(request),
        _ => true,
    };

    private static bool IsOwnOrigin(HttpRequest request) =>
        request.Headers.Origin is [{ } origin]
        && (origin.Equals($"{request.Scheme}://{request.Host.Value}", StringComparison.OrdinalIgnoreCase)
            || origin.Equals($"https://{request.Host.Value}", StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Compares in constant time, so that the duration reveals nothing about the token. Header values are decoded as Latin-1, which keeps
    /// each byte.
    /// </summary>
    private bool HasToken(HttpContext context)
    {
        var sent = Encoding.Latin1.GetBytes(context.Request.Headers["X-Emulator-Token"].ToString());
        return CryptographicOperations.FixedTimeEquals(SHA256.HashData(sent), SHA256.HashData(Encoding.UTF8.GetBytes(_settings.Token)));
    }

    private bool IsKnownHost(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
        || IPAddress.TryParse(host.Trim('[', ']'), out _)
        || _settings.Hosts.Contains(host, StringComparer.OrdinalIgnoreCase);
}
