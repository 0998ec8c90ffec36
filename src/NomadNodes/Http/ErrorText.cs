using System.Text;
using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>The feature of a response with status 400 or more: the beginning of its body, for the journal and the log.</summary>
internal sealed record ErrorText(string Text)
{
    private const int MaxBytes = 2048;

    /// <summary>Gets the text of a response, or null if it is not an error. It can repeat secrets of the request.</summary>
    public static string? Of(HttpResponse response) =>
        response.StatusCode >= StatusCodes.Status400BadRequest ? response.HttpContext.Features.Get<ErrorText>()?.Text : null;

    /// <param name="body">The body before its compression.</param>
    public static void Keep<TBody>(HttpContext context, TBody body)
        where TBody : IBody
    {
        if (context.Response.StatusCode < StatusCodes.Status400BadRequest)
        {
            return;
        }

        // Nomad: the body of such a conflict is the current variable, whose items are secret.
        var isVariable = context.Response.StatusCode == StatusCodes.Status409Conflict && body[0].Span is [(byte)'{', ..];
        // The error about a filter repeats a part of it.
        var hasSecretFilter = SecretNames.Mentioned(GoQuery.Parse(RawTarget.Of(context)).Get("filter"));
        var start = isVariable ? "check-and-set conflict"u8 : hasSecretFilter ? "redacted"u8 : body[0].Span;
        context.Features.Set(new ErrorText(Encoding.UTF8.GetString(start[..Math.Min(start.Length, MaxBytes)]).TrimEnd()));
    }
}
