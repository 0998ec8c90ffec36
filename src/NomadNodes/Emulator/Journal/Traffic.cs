using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The request journal and the fault rules of one cluster.</summary>
internal sealed class Traffic(RequestJournal journal, FaultRules faults, Callers callers, UrlSecrets secrets)
{
    public RequestJournal Journal => journal;

    public FaultRules Faults => faults;

    public UrlSecrets Secrets => secrets;

    /// <summary>Clears the journal and the fault rules, as in a new cluster.</summary>
    public void Reset()
    {
        faults.Reset();
        journal.Clear();
    }

    /// <summary>Ends all waits and delays, because the server is stopping.</summary>
    public void EndWaits()
    {
        faults.End();
        journal.End();
    }

    /// <summary>Gets the accessor ID of a request's token. It is empty if there is no token or if it is unknown.</summary>
    public string TokenOf(HttpRequest request) =>
        RequestToken.Of(request) is { Length: > 0 } secret ? callers.AccessorOf(secret) ?? "" : "";
}
