using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The endpoints of the history of a run.</summary>
internal static class HistoryControlEndpoints
{
    public static void MapHistory(this RouteGroupBuilder control)
    {
        control.MapGet("/history", Read).Describe(() => HistoryDocs.Read);
        control.MapDelete("/history", ClearAsync).Describe(() => HistoryDocs.Clear);
    }

    /// <summary>A verdict must not rest on a history that has missed a change.</summary>
    public static ControlError? ErrorOf(RunHistory history, FailedParts failed) =>
        failed.ReasonOf(history) is { } reason ? new ControlError([reason], StatusCodes.Status500InternalServerError) : null;

    private static ControlResult<HistoryView> Read(RunHistory history, FailedParts failed) =>
        ErrorOf(history, failed) is { } error ? error : history.Read();

    private static async Task<ControlResult<HistoryView>> ClearAsync(
        RunHistory history, ClusterWarnings warnings, Detectors detectors, FailedParts failed)
    {
        await history.ClearAsync();
        warnings.Clear();
        detectors.OnCleared();
        return Read(history, failed);
    }
}
