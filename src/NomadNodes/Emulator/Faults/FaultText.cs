using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Faults;

/// <summary>Writes the responses that fault rules return in place of the server's response.</summary>
internal static class FaultText
{
    private static readonly StringValues PlainText = "text/plain";
    private static readonly StringValues Close = "close";

    /// <summary>Returns null if the rule does not replace the response.</summary>
    internal static RequestDelegate? Of(FaultRule rule)
    {
        // Without AfterWrite, the endpoint itself fails when it asks for the leader.
        if (rule is { NoLeader: true, AfterWrite: true })
        {
            return context => SendAsync(context, RequestErrors.NoLeader);
        }

        if (rule.Status is not { } status)
        {
            return null;
        }

        if (status == StatusCodes.Status429TooManyRequests && rule.Text is null)
        {
            return RejectAsync;
        }

        return context => SendAsync(context, new ApiError(status, rule.Text ?? ReasonPhrases.GetReasonPhrase(status)));
    }

    /// <summary>Gets whether responses with the status can have a body.</summary>
    internal static bool MayHaveBody(int status) =>
        status is not (StatusCodes.Status204NoContent or StatusCodes.Status205ResetContent or StatusCodes.Status304NotModified);

    private static Task SendAsync(HttpContext context, ApiError error)
    {
        ResponseWriter.Prepare(context.Response);
        if (MayHaveBody(error.Status))
        {
            return ResponseWriter.WriteErrorAsync(context, error);
        }

        context.Response.StatusCode = error.Status;
        return Task.CompletedTask;
    }

    /// <summary>Nomad: if a client has too many connections, the server closes them before it reads a request.</summary>
    private static Task RejectAsync(HttpContext context)
    {
        context.Response.StatusCode = RequestErrors.TooManyConnections.Status;
        context.Response.Headers.ContentType = PlainText;
        context.Response.Headers.Connection = Close;
        return BodySender.SendPlainAsync(context, new SingleBody(RawText.Bytes(RequestErrors.TooManyConnections.Text)));
    }
}
