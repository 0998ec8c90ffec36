using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>
/// Remembers the system jobs whose last evaluation found nothing to do. Each node that reboots causes an evaluation that reads all nodes.
/// It gets the remembered result while nothing that the scheduler uses has changed. This type is not thread-safe.
/// </summary>
/// <remarks>It only saves time, and must never change a plan.</remarks>
internal sealed class IdleSystemJobs
{
    private readonly Dictionary<JobKey, Evaluation> _results = [];
    private Snapshot? _state;
    private ApiVersion _version;

    /// <summary>Returns null if the scheduler must process the evaluation.</summary>
    /// <remarks><paramref name="takenAt"/>: as for <see cref="SnapshotState"/>.</remarks>
    internal SchedulingDecision? Repeat(Evaluation eval, Snapshot state, ApiVersion version, ulong? takenAt)
    {
        ForgetIfChanged(state, version);
        if (!IsNodeUpdate(eval) || !_results.TryGetValue(new JobKey(eval.Namespace, eval.JobID), out var result))
        {
            return null;
        }

        return new SchedulingDecision
        {
            Completed = eval with
            {
                Status = result.Status,
                StatusDescription = result.StatusDescription,
                FailedTGAllocs = result.FailedTGAllocs,
                DeploymentID = result.DeploymentID,
                PlanAnnotations = result.PlanAnnotations,
                QueuedAllocations = result.QueuedAllocations,
                SnapshotIndex = takenAt ?? state.Index,
            },
        };
    }

    /// <summary>Records a decision of the scheduler.</summary>
    internal void Note(Evaluation eval, Snapshot state, ApiVersion version, SchedulingDecision decision)
    {
        ForgetIfChanged(state, version);
        var job = new JobKey(eval.Namespace, eval.JobID);
        _results.Remove(job);
        // What happens to an unknown allocation also depends on the time.
        if (IsNodeUpdate(eval)
            && decision is { Plan: null, CreatedEvals: [], CanceledEvals: [], Completed: { } result }
            && state.AllocsOfJob(job).All(alloc => alloc.ClientStatus != AllocClientStatus.Unknown))
        {
            _results[job] = result;
        }
    }

    private static bool IsNodeUpdate(Evaluation eval) =>
        eval is { Type: JobType.System, TriggeredBy: EvalTrigger.NodeUpdate, Status: EvalStatus.Pending, DeploymentID: "" };

    private void ForgetIfChanged(Snapshot state, ApiVersion version)
    {
        if (_results.Count > 0 && _state is not null && (version != _version || !AreAlike(_state, state)))
        {
            _results.Clear();
        }

        (_state, _version) = (state, version);
    }

    private bool AreAlike(Snapshot before, Snapshot after) =>
        ReferenceEquals(before.Jobs.Rows, after.Jobs.Rows)
        && ReferenceEquals(before.Deployments.Rows, after.Deployments.Rows)
        && ReferenceEquals(before.NodePools.Rows, after.NodePools.Rows)
        && before.Scheduling == after.Scheduling
        && TreeChanges.Between(before.Allocs.Rows, after.Allocs.Rows).TrueForAll(row => AreAlike(row.Before?.Record, row.After?.Record))
        && TreeChanges.Between(before.Nodes.Rows, after.Nodes.Rows).TrueForAll(row => AreAlike(row.Before?.Record, row.After?.Record));

    // An idle job waits for no room, so the allocations of other jobs do not matter. Neither do the events of its own tasks.
    private bool AreAlike(Allocation? before, Allocation? after)
    {
        if ((before ?? after) is { } alloc && !_results.ContainsKey(new JobKey(alloc.Namespace, alloc.JobID)))
        {
            return true;
        }

        return before is not null
            && after is not null
            && before == after with { TaskStates = before.TaskStates, ModifyIndex = before.ModifyIndex, ModifyTime = before.ModifyTime };
    }

    // A registration copies the collections of a node, so equal nodes can be unequal as records.
    private static bool AreAlike(Node? before, Node? after)
    {
        if (before is null || after is null)
        {
            return false;
        }

        var backdated = after with
        {
            StatusUpdatedAt = before.StatusUpdatedAt,
            LastAllocUpdateIndex = before.LastAllocUpdateIndex,
            ModifyIndex = before.ModifyIndex,
        };
        return before == backdated || WireBytes.Of(before).AsSpan().SequenceEqual(WireBytes.Of(backdated));
    }
}
