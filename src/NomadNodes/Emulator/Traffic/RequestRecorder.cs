using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Traffic;

/// <summary>Passes requests to the journal and the history, without their secrets.</summary>
internal sealed class RequestRecorder(
    RequestJournal journal,
    ConditionChanges condition,
    StateStore store,
    Callers callers,
    UrlSecrets secrets,
    RouteNames routes,
    LoopWarnings loops,
    Detectors detectors,
    [ClusterTime] TimeProvider clock)
{
    private const int LongestCause = 512;

    /// <summary>Returns the unpublished entry of a client's request, or null if the journal is disabled.</summary>
    public JournalEntry? CreateEntry(HttpContext context, ClassifiedRequest request, AppliedFault? fault)
    {
        if (journal.Capacity == 0)
        {
            return null;
        }

        var entry = journal.CreateEntry(
            context, secrets.Hide(request.Target), TokenOf(context.Request), fault?.Rule.Name, clock.GetUtcNow(), request.Route);
        entry.Condition = condition.Label;
        entry.WasServerBehind = condition.IsBehind;
        return entry;
    }

    /// <summary>Notes the result of a write's endpoint, because a fault, an outage or the client's timeout can hide it afterwards.</summary>
    public static RequestDelegate NoteAcceptance(JournalEntry entry, RequestDelegate endpoint) => async context =>
    {
        var isNoted = false;
        // The client can have the response before the endpoint returns. A response that is withheld or empty starts only afterwards.
        context.Response.OnStarting(NoteOnce);
        await endpoint(context);
        await NoteOnce();

        Task NoteOnce()
        {
            if (!isNoted)
            {
                isNoted = true;
                entry.IsAcceptedWrite =
                    ResponseStatus.IsSuccess(context.Response.StatusCode) && context.Features.Get<UnappliedWrite>() is null;
            }

            return Task.CompletedTask;
        }
    };

    /// <summary>Lets the history name the request as the cause of its writes.</summary>
    public void SetCause(HttpContext context, ClassifiedRequest request, JournalEntry? entry)
    {
        if (!request.IsRead)
        {
            var path = RawTarget.Path(request.Target);
            var shown = secrets.Hide(path[..Math.Min(path.Length, LongestCause)].ToString());
            store.WriteContext.Cause = new WriteCause(entry?.Sequence, context.Request.Method, shown) { IsOfClient = request.IsOfClient };
        }
    }

    /// <summary>Records a request whose connection exceeds the limit of its client.</summary>
    public void RecordExcess(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
        context.Features.Set(new ErrorText(RequestErrors.TooManyConnections.Text.TrimEnd()));
        var request = ClassifiedRequest.Of(context);
        request.Route = routes.Of(request.Target);
        var entry = CreateEntry(context, request, fault: null);
        entry?.Condition = "connection limit";
        entry?.Publish();
        entry?.End();
        detectors.OnEnded(new ClientExchange(context, request, loops.Now, Body: default, RequestEnd.Broken));
    }

    /// <summary>Gets the accessor ID of a request's token. It is empty if there is no token or if it is unknown.</summary>
    public string TokenOf(HttpRequest request) =>
        RequestToken.Of(request) is { Length: > 0 } secret ? callers.AccessorOf(secret) ?? "" : "";
}
