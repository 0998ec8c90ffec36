using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Reports requests that got status 501. A service that catches this error takes a path that no real cluster causes.</summary>
internal sealed class NotImplementedHints(ClusterWarnings warnings, UrlSecrets secrets) : INotImplementedObserver
{
    public void OnNotImplemented(HttpContext context, string feature)
    {
        if (ClassifiedRequest.Of(context) is { IsOfClient: true, Route: var route })
        {
            warnings.Report(HintKind.NotImplemented, subject: route, (context, feature, secrets), static seen => new Mistake(
                $"NomadNodes does not implement {seen.feature}, so it responded with 501 where a real cluster would not.",
                RequestText.Of(seen.context, seen.secrets),
                "Supply the response with a fault rule. If the test does not depend on the response, allow the hint."));
        }
    }
}
