using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The endpoints of the history of a run.</summary>
internal static class HistoryControl
{
    public static void MapHistory(this RouteGroupBuilder control)
    {
        control.MapGet("/history", Read).Describe(() => HistoryDocs.Read);
        control.MapDelete("/history", ClearAsync).Describe(() => HistoryDocs.Clear);
    }

    private static ControlResult<HistoryView> Read(RunHistory history) => history.Read();

    private static async Task<ControlResult<HistoryView>> ClearAsync(RunHistory history)
    {
        await history.ClearAsync();
        return history.Read();
    }
}
