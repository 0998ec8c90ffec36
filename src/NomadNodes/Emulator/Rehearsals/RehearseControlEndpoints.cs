using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>The endpoint that shows what a drain would do, on a copy of the cluster.</summary>
internal static class RehearseControlEndpoints
{
    private const string IgnoreSystemOption = "the dashboard's checkbox 'Leave system jobs running', or the field IgnoreSystemJobs";

    public static void MapRehearsals(this RouteGroupBuilder control) =>
        control.MapPost("/rehearse", RehearseAsync).Describe(() => RehearseDocs.Rehearse);

    private static async Task<ControlResult<RehearsalReport>> RehearseAsync(
        ControlBody<RehearseRequest> body,
        RehearsalSeries series,
        SimulationSettings simulation,
        ClusterLifetime lifetime,
        CancellationToken aborted)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        try
        {
            var options = new RehearsalOptions(simulation, IgnoreSystemOption);
            var outcome = await series.RunAsync(body.Value, options, ending.Token);
            return outcome.Succeeded(out var report, out var error) ? report : error;
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return ClockErrors.Stopping;
        }
    }
}
