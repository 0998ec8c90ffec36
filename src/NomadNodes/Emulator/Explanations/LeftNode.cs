using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Explanations;

/// <summary>A node whose drain is complete, and that has neither been eligible since nor been removed.</summary>
/// <param name="ID">The node's ID.</param>
/// <param name="Name">The node's name.</param>
/// <param name="Status">The node's status.</param>
/// <param name="Off">Whether its machine is off.</param>
/// <param name="Time">The end of the drain, on the cluster's clock.</param>
/// <param name="Jobs">The jobs whose allocations on the node are pending or running.</param>
internal sealed record LeftNode(string ID, string Name, string Status, bool Off, DateTimeOffset Time, IReadOnlyList<RemainingJob> Jobs)
{
    /// <summary>A node that has not changed since a seed or a test has added it was not drained in this run.</summary>
    public static IEnumerable<LeftNode> AllOf(Snapshot state, NodeAgentStates agents) =>
        from node in state.Nodes.Rows.Records()
        where node is { DrainStrategy: null, LastDrain.Status: DrainStatus.Complete, SchedulingEligibility: NodeEligibility.Ineligible }
        where node.ModifyIndex > node.CreateIndex && !NodeEvents.HasEligibilityChangedSinceDrain(node.Events ?? [])
        let id = UuidKey.Of(node.ID)
        let end = node.LastDrain!.UpdatedAt.ToDateTimeOffset()
        select new LeftNode(node.ID, node.Name, node.Status, agents.Of(id).IsOff, end, [.. JobsOn(state, id)]);

    private static IEnumerable<RemainingJob> JobsOn(Snapshot state, UuidKey node) => state.AllocsOnNode(node)
        .Where(alloc => alloc.ClientStatus is AllocClientStatus.Pending or AllocClientStatus.Running)
        .Select(alloc => new RemainingJob(alloc.Namespace, alloc.JobID, alloc.Job?.Type ?? JobType.Service, alloc.IsServerTerminal))
        .Distinct()
        .OrderBy(job => job.ID, StringComparer.Ordinal);
}

/// <summary>A job with allocations on a drained node.</summary>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="ID">The job's ID.</param>
/// <param name="Type">The job's type.</param>
/// <param name="Stopping">Whether the allocations were stopped, and their tasks have not ended yet.</param>
internal sealed record RemainingJob(string Namespace, string ID, string Type, bool Stopping);
