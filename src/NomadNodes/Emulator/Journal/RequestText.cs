using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Journal;

/// <summary>Shows the parts of a request in a warning: short, and without secrets.</summary>
internal static class RequestText
{
    private const int LongestTarget = 300;
    private const int LongestSubject = 200;

    /// <summary>Gets the method and the target.</summary>
    public static string Of(HttpContext context, UrlSecrets secrets)
    {
        var target = RawTarget.Of(context);
        var shown = SecretQuery.Redact(secrets.Hide(target[..Math.Min(target.Length, RequestJournal.LongestTarget)]));
        return $"{NamedCondition.Shorten(context.Request.Method)} {(shown.Length > LongestTarget ? shown[..LongestTarget] + "…" : shown)}";
    }

    /// <summary>Gets a name or an error text that can repeat what the client has sent.</summary>
    public static string Of(string text, UrlSecrets secrets) => NamedCondition.Shorten(secrets.Hide(text));

    /// <summary>Gets the path as the subject of a warning, which is not shown.</summary>
    public static string SubjectOf(ClassifiedRequest request) =>
        request.Target[..Math.Min(RawTarget.Path(request.Target).Length, LongestSubject)];

    /// <summary>Gets the method and the path.</summary>
    public static string Of(WriteCause request) => $"{request.Method} {request.Path}";
}
