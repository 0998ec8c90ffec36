using System.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>
/// Logs one line for each request at level Debug: method, path, status, milliseconds, and the index or the error. The requests of a test's
/// handles are left out. It has no cost if this level is disabled.
/// </summary>
internal sealed partial class RequestLog(ILogger<RequestLog> logger, ClusterName cluster, UrlSecrets secrets) : IMiddleware
{
    // Identifies the cluster, because several clusters write to the same log.
    private readonly string _place = cluster.Value.Length == 0 ? "" : cluster.Value + ":";

    public Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        logger.IsEnabled(LogLevel.Debug) && !context.Request.IsUnseen() ? LogAsync(context, next) : next(context);

    private async Task LogAsync(HttpContext context, RequestDelegate next)
    {
        var start = Stopwatch.GetTimestamp();
        try
        {
            await next(context);
        }
        finally
        {
            Log(context, start);
        }
    }

    private void Log(HttpContext context, long start)
    {
        var milliseconds = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
        // The query is left out, because it can contain secrets, for example in a filter.
        var path = string.Concat(_place, secrets.Hide(RawTarget.Path(RawTarget.Of(context)).ToString()));
        var (method, status) = (context.Request.Method, context.Response.StatusCode);
        if (ErrorText.Of(context.Response) is { Length: > 0 } text)
        {
            var error = secrets.Hide(text);
            LogError(logger, method, path, status, milliseconds, error);
        }
        else if (context.Response.Headers["X-Nomad-Index"] is [{ } index])
        {
            LogIndex(logger, method, path, status, milliseconds, index);
        }
        else
        {
            LogResponse(logger, method, path, status, milliseconds);
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Method} {Path} {Status} {Milliseconds:0.00} ms index {Index}")]
    private static partial void LogIndex(ILogger logger, string method, string path, int status, double milliseconds, string index);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Method} {Path} {Status} {Milliseconds:0.00} ms: {Error}")]
    private static partial void LogError(ILogger logger, string method, string path, int status, double milliseconds, string error);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Method} {Path} {Status} {Milliseconds:0.00} ms")]
    private static partial void LogResponse(ILogger logger, string method, string path, int status, double milliseconds);
}
