using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>
/// Handles exceptions of all endpoints. An unexpected exception becomes a response of 500 without details, and a log entry with all
/// details.
/// </summary>
internal sealed partial class ExceptionHandling(ILogger<ExceptionHandling> logger, UrlSecrets secrets) : IMiddleware
{
    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            await next(context);
        }
        catch (Exception failure) when (context.RequestAborted.IsCancellationRequested || failure is ConnectionResetException)
        {
            if (failure is ConnectionResetException)
            {
                await LostClient.AbortAsync(context);
            }

            // The client closed the connection, so errors that follow from that cannot be reported to it.
            UnappliedWrite.Mark(context);
            var path = PathOf(context);
            LogAborted(logger, context.Request.Method, path);
        }
        catch (WaitFailedException failure)
        {
            await RespondAsync(context, failure.Error);
        }
        catch (BadHttpRequestException error)
        {
            var path = PathOf(context);
            LogRejected(logger, context.Request.Method, path, error.Message);
            await RespondAsync(context, new ApiError(error.StatusCode, error.Message));
        }
        catch (Exception failure) when (failure.IsOutOfMemory())
        {
            var path = PathOf(context);
            LogServerError(logger, context.Request.Method, path, RequestErrors.OutOfMemory.Text);
            await RespondAsync(context, RequestErrors.OutOfMemory);
        }
        catch (ServerFaultException failure)
        {
            var path = PathOf(context);
            LogServerError(logger, context.Request.Method, path, failure.Message);
            await RespondAsync(context, failure.Error);
        }
        catch (Exception failure) when (failure is not ConnectionAbortedException)
        {
            var path = PathOf(context);
            LogFailed(logger, failure, context.Request.Method, path);
            await RespondAsync(context, RequestErrors.Unexpected);
        }
    }

    private string PathOf(HttpContext context) => secrets.Hide(context.Request.Path.ToString());

    /// <summary>
    /// If the response has already started, the connection is aborted, so that the client notices that the response is incomplete.
    /// </summary>
    private static Task RespondAsync(HttpContext context, ApiError error)
    {
        if (context.Response.HasStarted)
        {
            context.Abort();
            return Task.CompletedTask;
        }
        context.Response.Clear();
        if (context.Features.Get<ErrorForm>() is { } form)
        {
            return form.Of(error).ExecuteAsync(context);
        }

        ResponseWriter.Prepare(context.Response);
        return ResponseWriter.WriteErrorAsync(context, error);
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Method} {Path}: the client closed the connection")]
    private static partial void LogAborted(ILogger logger, string method, string path);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Method} {Path}: rejected: {Reason}")]
    private static partial void LogRejected(ILogger logger, string method, string path, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} {Path}: {Reason}")]
    private static partial void LogServerError(ILogger logger, string method, string path, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} {Path} failed")]
    private static partial void LogFailed(ILogger logger, Exception failure, string method, string path);
}
