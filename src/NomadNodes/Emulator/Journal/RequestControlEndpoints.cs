using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The endpoints of the request journal.</summary>
internal static class RequestControlEndpoints
{
    private const string Off = "The request journal is off, because the setting Journal:Capacity is 0. Start the server with a larger one.";

    public static readonly ControlError Stopping = new(["The server is stopping."], StatusCodes.Status503ServiceUnavailable);

    public static void MapRequests(this RouteGroupBuilder control)
    {
        var requests = control.MapGroup("/requests").SelectsByQuery();
        requests.MapGet("", List).Describe(() => RequestDocs.List);
        requests.MapGet("/wait", WaitAsync).Describe(() => RequestDocs.Wait);
        requests.MapDelete("", Clear).Describe(() => RequestDocs.Clear);
    }

    private static ControlResult<RequestList> List(HttpRequest request, RequestJournal journal, SelectorCheck selectors)
    {
        var errors = new List<string>();
        var query = RequestsQuery.Read(request.Query, selectors, errors, isList: true);
        return ErrorFor(journal, errors) is { } error ? error : RequestList.Of(journal.Read(query), journal);
    }

    private static ControlResult<RequestList> Clear(HttpRequest request, RequestJournal journal, SelectorCheck selectors)
    {
        journal.Clear();
        return List(request, journal, selectors);
    }

    private static async Task<ControlResult<RequestList>> WaitAsync(
        HttpRequest request, RequestJournal journal, SelectorCheck selectors, CancellationToken aborted)
    {
        var errors = new List<string>();
        var (query, count, timeout) = RequestsQuery.ReadWait(request.Query, selectors, Math.Max(journal.Capacity, 1), errors);
        if (ErrorFor(journal, errors) is { } error)
        {
            return error;
        }

        var page = await journal.WaitAsync(query, count, timeout, aborted);
        if (page.Entries.Count >= count)
        {
            return RequestList.Of(page, journal);
        }

        var result = $"{page.Entries.Count} of {count} requests that match arrived within {DurationText.Of(timeout)}.";
        return page.IsEnded
            ? Stopping
            : new ControlError(MissedRequests.Nearest(journal, query, result), StatusCodes.Status408RequestTimeout);
    }

    /// <summary>Returns null if the journal is enabled and the parameters are valid.</summary>
    public static ControlError? ErrorFor(RequestJournal journal, List<string> errors) =>
        journal.Capacity == 0 ? new ControlError([Off], StatusCodes.Status409Conflict)
        : errors.Count > 0 ? new ControlError(errors)
        : null;
}
