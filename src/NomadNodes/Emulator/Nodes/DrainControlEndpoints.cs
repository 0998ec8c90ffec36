using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The endpoint that says what the drains wait for.</summary>
internal static class DrainControlEndpoints
{
    public static void MapDrains(this RouteGroupBuilder control) => control.MapGet("/drains", List).Describe(() => DrainDocs.List);

    private static ControlResult<DrainList> List(StateStore store) => new DrainList(DrainView.AllOf(store.Current));
}

internal sealed record DrainList(IReadOnlyList<DrainView> Drains);

/// <summary>A drain that has not ended.</summary>
/// <param name="ID">The node's ID.</param>
/// <param name="Name">The node's name.</param>
/// <param name="Deadline">The time at which the remaining allocations are stopped; null without a deadline.</param>
/// <param name="Stuck">Whether only the deadline or a change of the cluster ends the drain.</param>
/// <param name="WaitsFor">One reason for each task group that holds up the drain.</param>
internal sealed record DrainView(string ID, string Name, DateTimeOffset? Deadline, bool Stuck, IReadOnlyList<string> WaitsFor)
{
    public static IReadOnlyList<DrainView> AllOf(Snapshot state)
    {
        var reasons = new DrainWaits(state);
        return
        [
            .. from node in state.Nodes.Rows.Records()
               where node.DrainStrategy is not null
               let deadline = node.DrainStrategy!.ForceDeadline
               let waits = reasons.Of(node)
               select new DrainView(
                   node.ID,
                   node.Name,
                   deadline.IsZero ? null : deadline.ToDateTimeOffset(),
                   waits.Any(wait => wait.IsStuck),
                   [.. waits.Select(wait => wait.Text)]),
        ];
    }
}
