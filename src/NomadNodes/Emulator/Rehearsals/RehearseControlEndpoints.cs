using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The endpoint that shows what a drain would do, on a copy of the cluster.</summary>
internal static class RehearseControlEndpoints
{
    public static void MapRehearsals(this RouteGroupBuilder control) =>
        control.MapPost("/rehearse", RehearseAsync).Describe(() => RehearseDocs.Rehearse);

    private static async Task<ControlResult<RehearsalReport>> RehearseAsync(
        ControlBody<RehearseRequest> body,
        StateReplacer replacer,
        IClusterDirectory clusters,
        ClusterLifetime lifetime,
        CancellationToken aborted)
    {
        var request = body.Value;
        // The rehearsal uses only this state, because the cluster can change in the meantime.
        var saved = await replacer.CaptureAsync("rehearsal");
        if (!request.Select(saved.State).Succeeded(out var nodes, out var error))
        {
            return error;
        }

        var drain = new DrainSpec(request.DeadlineNanoseconds, request.IgnoreSystemJobs);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        try
        {
            return await clusters.RehearseAsync(
                saved.Parts.Time!.Value, rehearsal => rehearsal.RunAsync(saved, nodes, drain, request.ParsedLongest, ending.Token));
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return ClockErrors.Stopping;
        }
    }
}
