using System.Diagnostics;
using Microsoft.AspNetCore.Http.Features;

namespace NomadNodes.Http;

/// <summary>Reports the requests that Kestrel refuses although Go's server can accept them. No middleware sees these requests.</summary>
internal sealed class BadRequestObserver(RefusalLog log) : IObserver<KeyValuePair<string, object?>>
{
    private const string EventName = "Microsoft.AspNetCore.Server.Kestrel.BadRequest";

    // Only the message of Kestrel's exception has the reason.
    private static readonly (string Message, Refusal Refusal)[] Reasons =
    [
        ("Invalid request target", Refusal.Target),
        ("request contains no Content-Length", Refusal.MissingLength),
        ("Invalid request header", Refusal.Header),
        ("Invalid content length", Refusal.Length),
        ("Multiple Content-Length", Refusal.Length),
        ("Invalid Host header", Refusal.Host),
    ];

    /// <summary>Observes a listener until that is disposed.</summary>
    public void Observe(DiagnosticListener listener) => listener.Subscribe(this, static name => name == EventName);

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is not { Key: EventName, Value: IFeatureCollection features }
            || features.Get<IBadRequestExceptionFeature>()?.Error is not { } error)
        {
            return;
        }

        foreach (var (message, refusal) in Reasons)
        {
            if (error.Message.Contains(message, StringComparison.Ordinal))
            {
                log.Report(refusal);
                return;
            }
        }
    }

    public void OnError(Exception error)
    {
        // A DiagnosticListener reports no errors.
    }

    public void OnCompleted()
    {
        // The observer holds nothing that must be released.
    }
}
