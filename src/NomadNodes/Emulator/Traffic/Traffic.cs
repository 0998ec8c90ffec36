using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The request journal, the fault rules and the condition of one cluster.</summary>
internal sealed partial class Traffic(
    RequestJournal journal, FaultRules faults, ConditionChanges condition, Callers callers, UrlSecrets secrets, ILogger<FaultRules> log)
{
    public RequestJournal Journal => journal;

    public FaultRules Faults => faults;

    public ConditionChanges Condition => condition;

    public UrlSecrets Secrets => secrets;

    /// <summary>Clears the journal, the fault rules and the condition, as in a new cluster.</summary>
    public void Reset()
    {
        faults.Reset();
        condition.Reset();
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
        condition.EndWaits();
        journal.End();
    }

    /// <summary>Records a request whose connection exceeds the limit of its client.</summary>
    public void RecordExcess(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
        context.Features.Set(new ErrorText(RequestErrors.TooManyConnections.Text.TrimEnd()));
        var entry = journal.Begin(context, secrets.Hide(RawTarget.Of(context)), TokenOf(context.Request));
        entry?.Condition = "connection limit";
        entry?.End();
    }

    /// <summary>Gets the accessor ID of a request's token. It is empty if there is no token or if it is unknown.</summary>
    public string TokenOf(HttpRequest request) =>
        RequestToken.Of(request) is { Length: > 0 } secret ? callers.AccessorOf(secret) ?? "" : "";

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogUnused(ILogger logger, string warning);
}
