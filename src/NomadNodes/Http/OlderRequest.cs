using System.Net.Sockets;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// The feature of a request for nodes or node pools in a cluster with an older version. Only such requests have the HTTP dialect of that
/// version.
/// </summary>
internal sealed class OlderRequest(ApiVersion version, RequestDelegate next)
{
    private const string NodesAndPools = "/v1/node";

    private Stale _stale;

    private enum Stale
    {
        NotChecked,
        Bad,
        BadAndRead,
    }

    private ApiVersion Version => version;

    /// <summary>Gets the version whose HTTP dialect applies to a request.</summary>
    public static ApiVersion VersionOf(HttpContext context) => context.Features.Get<OlderRequest>()?.Version ?? ApiVersion.Default;

    /// <summary>Adds the feature if the request is for nodes or node pools. Returns the delegate that continues the request.</summary>
    public static RequestDelegate Begin(HttpContext context, ApiVersion version, RequestDelegate next)
    {
        var path = GoPath.Clean(PercentText.Decode(RawTarget.Path(RawTarget.Of(context)), plusIsSpace: false));
        if (!path.StartsWith(NodesAndPools, StringComparison.Ordinal))
        {
            return next;
        }

        var request = new OlderRequest(version, next);
        context.Features.Set(request);
        return request.RunAsync;
    }

    /// <summary>Reports that the endpoint has read a wrong <c>stale</c>. Returns whether the request goes on.</summary>
    public static bool ContinuesAfterBadStale(HttpContext context)
    {
        if (context.Features.Get<OlderRequest>() is not { _stale: not Stale.NotChecked } request)
        {
            return false;
        }

        request._stale = Stale.BadAndRead;
        return true;
    }

    /// <summary>Ends the request without a response.</summary>
    public static Task CloseConnectionAsync(HttpContext context)
    {
        try
        {
            // An abort alone resets the connection, which clients report as another error. HTTP/2 resets only the stream.
            if (!HttpProtocol.IsHttp2(context.Request.Protocol))
            {
                context.Features.Get<IConnectionSocketFeature>()?.Socket.Shutdown(SocketShutdown.Send);
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // The client has closed the connection first.
        }

        context.Abort();
        return Task.CompletedTask;
    }

    private static Task RemoveTypeOfCompressedErrorAsync(object state)
    {
        if (state is HttpResponse { StatusCode: >= StatusCodes.Status400BadRequest, Headers.ContentEncoding.Count: > 0 } response)
        {
            response.ContentType = null;
        }

        return Task.CompletedTask;
    }

    private Task RunAsync(HttpContext context)
    {
        if (version.Has(VersionRules.CompressedErrorHasNoContentType))
        {
            context.Response.OnStarting(RemoveTypeOfCompressedErrorAsync, context.Response);
        }

        var query = GoQuery.Parse(RawTarget.Of(context));
        return version.Has(VersionRules.RequestContinuesAfterBadStale) && !ReadParameters.TryStale(query, out _)
            ? RunWithBadStaleAsync(context, query.Get("stale"))
            : next(context);
    }

    /// <summary>Nomad: the error is sent with its headers. The endpoint does not notice that, and adds its own body.</summary>
    private async Task RunWithBadStaleAsync(HttpContext context, string value)
    {
        _stale = Stale.Bad;
        var body = await CaptureBodyAsync(context);
        var response = context.Response;
        if (response.StatusCode == RequestErrors.NoResponse.Status)
        {
            return;
        }

        response.ContentLength = null;
        if (_stale is Stale.BadAndRead)
        {
            foreach (var name in response.Headers.Keys.Where(name => name.StartsWith("X-Nomad-", StringComparison.Ordinal)).ToList())
            {
                response.Headers.Remove(name);
            }

            response.StatusCode = RequestErrors.InvalidStale.Status;
            response.Headers.ContentType = ResponseWriter.PlainText;
            body = [.. RawText.Bytes($"{RequestErrors.InvalidStale.Text}, got {value}"), .. body];
        }

        await BodySender.SendAsync(context, new SingleBody(body));
    }

    /// <summary>Runs the rest of the request, and returns its body without compression.</summary>
    private async Task<byte[]> CaptureBodyAsync(HttpContext context)
    {
        var (sent, accepted) = (context.Features.GetRequiredFeature<IHttpResponseBodyFeature>(), context.Request.Headers.AcceptEncoding);
        using var body = new MemoryStream();
        var captured = new StreamResponseBodyFeature(body);
        context.Features.Set<IHttpResponseBodyFeature>(captured);
        context.Request.Headers.AcceptEncoding = default;
        try
        {
            await next(context);
            await captured.CompleteAsync();
            return body.ToArray();
        }
        finally
        {
            context.Features.Set(sent);
            context.Request.Headers.AcceptEncoding = accepted;
        }
    }
}
