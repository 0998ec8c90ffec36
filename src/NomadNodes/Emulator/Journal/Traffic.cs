using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using NomadNodes.Authentication;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The request journal and the fault rules of one cluster.</summary>
internal sealed partial class Traffic(
    RequestJournal journal, FaultRules faults, Callers callers, UrlSecrets secrets, ILogger<FaultRules> log)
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
        // A test whose fault never happened has passed without testing it.
        foreach (var unused in faults.List().Where(count => count.Applied == 0).Select(count => count.DescribeUnused()))
        {
            LogUnused(log, unused);
        }

        faults.End();
        journal.End();
    }

    /// <summary>Gets the accessor ID of a request's token. It is empty if there is no token or if it is unknown.</summary>
    public string TokenOf(HttpRequest request) =>
        RequestToken.Of(request) is { Length: > 0 } secret ? callers.AccessorOf(secret) ?? "" : "";

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogUnused(ILogger logger, string warning);
}
