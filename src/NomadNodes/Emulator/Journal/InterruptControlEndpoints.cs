using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The endpoint that closes the connections of blocking queries and event streams.</summary>
internal static class InterruptControlEndpoints
{
    public static void MapInterrupt(this RouteGroupBuilder control) =>
        control.MapPost("/requests/interrupt", Interrupt).SelectsByQuery().Describe(() => RequestDocs.Interrupt);

    private static ControlResult<InterruptResponse> Interrupt(
        HttpRequest request,
        ControlBody<NoRequest> _,
        RequestJournal journal,
        SelectorCheck selectors,
        OpenWatches watches,
        Disturbances disturbances)
    {
        var errors = new List<string>();
        var query = RequestsQuery.Read(request.Query, selectors, errors);
        // Only filters need the journal.
        var isFiltered = ControlQuery.NamesFromCaller(request.Query).Any();
        if (isFiltered && RequestControlEndpoints.ErrorFor(journal, errors) is { } error)
        {
            return error;
        }

        var closed = watches.Close(entry => !isFiltered || (entry is not null && query.Matches(entry)), "interrupted");
        if (closed > 0)
        {
            disturbances.Note($"{closed} watch(es) were interrupted");
        }

        return new InterruptResponse(closed);
    }
}

/// <param name="Interrupted">The number of connections that were closed.</param>
internal sealed record InterruptResponse(int Interrupted);
