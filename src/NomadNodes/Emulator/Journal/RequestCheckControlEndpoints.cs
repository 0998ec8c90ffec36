using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The endpoints that give a verdict on the recorded requests. They give none if the journal lacks the evidence.</summary>
internal static class RequestCheckControlEndpoints
{
    public static void MapRequestChecks(this RouteGroupBuilder control)
    {
        control.MapGet("/requests/count", Count).SelectsByQuery().Describe(() => RequestDocs.Count);
        control.MapGet("/requests/check", Check).SelectsByQuery().Describe(() => RequestDocs.Check);
    }

    private static ControlResult<RequestCount> Count(
        HttpRequest request, RequestJournal journal, SelectorCheck selectors, CheckResponses checks)
    {
        var errors = new List<string>();
        var query = RequestsQuery.Read(request.Query, selectors, errors);
        if (RequestControlEndpoints.ErrorFor(journal, errors) is { } error)
        {
            return error;
        }

        var page = journal.Read(query);
        return MissingEvidence(journal, query) is { } missing
            ? checks.Fail(request, missing)
            : checks.Pass(request, new RequestCount(page.Entries.Count));
    }

    private static ControlResult<RequestList> Check(
        HttpRequest request, RequestJournal journal, SelectorCheck selectors, CheckResponses checks)
    {
        var errors = new List<string>();
        var (query, count) = RequestsQuery.ReadCheck(request.Query, selectors, errors);
        if (RequestControlEndpoints.ErrorFor(journal, errors) is { } error)
        {
            return error;
        }

        var page = journal.Read(query);
        var found = page.Entries.Count;
        var result = $"Expected {(object?)count ?? "at least 1"} request(s) {query.Describe()}, but found {found}";
        if (found > count)
        {
            var more = journal.FindDropped(query) is null ? "" : " or more";
            return checks.Fail(request, [$"{result}{more}:", .. page.Entries.Take(MissedRequests.Shown).Select(MissedRequests.Describe)]);
        }

        // Further requests cannot change that there is at least one.
        if ((count is not null || found == 0) && MissingEvidence(journal, query) is { } missing)
        {
            return checks.Fail(request, missing);
        }

        return found < (count ?? 1)
            ? checks.Fail(request, MissedRequests.Nearest(journal, query, $"{result}."))
            : checks.Pass(request, RequestList.Of(page, journal));
    }

    private static string[]? MissingEvidence(RequestJournal journal, JournalQuery query)
    {
        var unknown = $"The number of requests {query.Describe()} is not known.";
        if (journal.Read(new JournalQuery()).Entries.FirstOrDefault(query.IsUndecided) is { } partial)
        {
            return [$"{unknown} The journal has redacted or not stored the part of request {partial.Sequence} that decides."];
        }

        // Dropped requests are checked last, because the journal can drop one during the check above.
        return journal.FindDropped(query) is not { } dropped ? null :
        [
            $"{unknown} {MissedRequests.Dropped(journal, journal.Read(query))} Raise it, or clear the journal earlier.",
            $"These dropped requests may match: {dropped}",
        ];
    }
}

internal sealed record RequestCount(int Count);
