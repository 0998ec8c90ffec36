using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Explains what the drains in one state wait for. The control API, the fixture, the dashboard and rehearsals show it.</summary>
internal sealed class DrainWaits(Snapshot state)
{
    private const string NoNode = "no node for the replacement";

    // Many draining nodes have allocations of the same group.
    private readonly Dictionary<(JobKey Job, string Group), AllocMetric?> _failures = [];
    private readonly Dictionary<string, bool> _hasEligibleNode = [];

    /// <summary>Gets one reason for each task group that holds up the drain of a node.</summary>
    public IReadOnlyList<DrainWait> Of(Node node)
    {
        List<DrainWait> waits =
        [
            .. state.AllocsOnNode(UuidKey.Of(node.ID))
                .Where(alloc => !DrainPlanner.IsDone([alloc]))
                .GroupBy(alloc => (alloc.Namespace, alloc.JobID, alloc.TaskGroup))
                .Select(group => Explain([.. group], isForced: node.DrainStrategy?.Deadline < 0))
                .OrderBy(wait => wait.Text, StringComparer.Ordinal),
        ];
        return waits.Count > 0 ? waits : [new DrainWait("the drainer to end it: no allocation is left to move", false)];
    }

    private AllocMetric? FailureOf(JobKey job, string group)
    {
        if (!_failures.TryGetValue((job, group), out var failure))
        {
            _failures[(job, group)] = failure = JobWaits.FailureOf(state, job, group);
        }

        return failure;
    }

    private DrainWait Explain(List<Allocation> allocs, bool isForced)
    {
        var key = new JobKey(allocs[0].Namespace, allocs[0].JobID);
        var job = state.Jobs.Find(key)?.Record ?? allocs[0].Job;
        var (reason, isStuck) = ReasonOf(key, job, allocs, isForced);
        return new DrainWait($"{JobWaits.NameOf(key, job, allocs[0].TaskGroup)}: {reason}", isStuck);
    }

    private (string Reason, bool IsStuck) ReasonOf(JobKey key, Job? job, List<Allocation> allocs, bool isForced)
    {
        if (allocs.TrueForAll(alloc => alloc.ClientStatus == AllocClientStatus.Unknown))
        {
            return ($"{Allocations(allocs.Count)} unknown, and the node does not respond", allocs.Exists(alloc => alloc.IsServerTerminal));
        }

        var stopping = allocs.Count(alloc => alloc.IsServerTerminal || alloc.IsMigrating);
        if (stopping == allocs.Count)
        {
            return ($"{Allocations(stopping)} stopping", false);
        }

        if (isForced)
        {
            return ($"{Allocations(allocs.Count - stopping)} about to stop, because the drain is forced", false);
        }

        if (job?.Type != JobType.Service)
        {
            return ($"{Allocations(allocs.Count)} running a batch job, until its end or the deadline", false);
        }

        var group = job.TaskGroups?.FirstOrDefault(one => one.Name == allocs[0].TaskGroup);
        var parallel = group?.Migrate?.MaxParallel ?? 1;
        if (parallel == 0)
        {
            return ("migrate has max_parallel 0, so nothing moves before the deadline", true);
        }

        if (FailureOf(key, allocs[0].TaskGroup) is { } failure)
        {
            return ($"{NoNode}, {PlacementFailure.Reasons(failure)}", true);
        }

        if (!HasEligibleNode(job.NodePool))
        {
            return ($"{NoNode}, no eligible node in the node pool {job.NodePool}", allocs.Count > parallel);
        }

        return ($"{Allocations(allocs.Count - stopping)} waiting to move; {parallel} at a time, when the replacements are healthy", false);
    }

    private static string Allocations(int count) => count == 1 ? "1 allocation is" : $"{count} allocations are";

    // A pool without an eligible node explains the wait before the scheduler has tried, for example while a manual clock is not advanced.
    private bool HasEligibleNode(string pool)
    {
        if (!_hasEligibleNode.TryGetValue(pool, out var has))
        {
            _hasEligibleNode[pool] = has = state.Nodes.Rows.Records().Any(node =>
                node is { Status: NodeStatus.Ready, SchedulingEligibility: NodeEligibility.Eligible }
                && (pool == "all" || node.NodePool == pool));
        }

        return has;
    }
}

/// <param name="Text">The task group and the reason.</param>
/// <param name="IsStuck">Whether only the deadline or a change of the cluster ends the wait.</param>
internal sealed record DrainWait(string Text, bool IsStuck);
