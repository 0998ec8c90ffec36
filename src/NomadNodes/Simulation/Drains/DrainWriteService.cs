using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>The writes of the drainer: it marks allocations that have to move, and it ends drains.</summary>
internal sealed class DrainWriteService(StateStore store, Func<Guid> newId)
{
    /// <summary>
    /// Marks the allocations at one index, with one evaluation for each of their jobs. Then ends the drains, each at a separate index.
    /// Allocations and drains that have changed in the meantime are skipped. Returns the last index, or 0 if nothing was written.
    /// </summary>
    public Task<ulong> WriteAsync(IReadOnlyList<DrainMark> marks, IReadOnlyList<DrainEnd> ends) => store.WriteAsync(write =>
    {
        var before = write.Index;
        Mark(write, marks);
        foreach (var end in ends)
        {
            End(write, end);
        }

        return write.Index == before ? 0ul : write.Index;
    });

    private void Mark(WriteTransaction write, IReadOnlyList<DrainMark> marks)
    {
        List<Allocation> live = [];
        foreach (var mark in marks)
        {
            // Nomad: allocations that have ended since are marked, too.
            if (write.Allocs.Find(mark.AllocId) is { } alloc)
            {
                live.Add(Marked(alloc, mark));
            }
        }

        if (live.Count == 0)
        {
            return;
        }

        var index = write.NextIndex();
        var effects = new JobEffects(write);
        foreach (var alloc in live)
        {
            // Nomad: the servers made this decision, so both indexes change.
            var marked = alloc with { ModifyIndex = index, AllocModifyIndex = index, ModifyTime = write.Now.ToUnixNanoseconds() };
            write.Allocs.Put(marked, index);
            write.Events.Allocation(EventType.AllocationUpdateDesiredStatus, marked);
        }

        foreach (var job in live.GroupBy(alloc => new JobKey(alloc.Namespace, alloc.JobID)))
        {
            Evaluate(write, job.First());
            effects.Touch(job.Key);
        }

        effects.Store(EventType.AllocationUpdateDesiredStatus);
    }

    private static Allocation Marked(Allocation alloc, DrainMark mark) => alloc with
    {
        DesiredTransition = alloc.DesiredTransition with
        {
            Migrate = true,
            MigrateDisablePlacement = mark.DisablePlacement ? true : alloc.DesiredTransition.MigrateDisablePlacement,
        },
    };

    private void Evaluate(WriteTransaction write, Allocation alloc)
    {
        var job = write.Jobs.Find(new JobKey(alloc.Namespace, alloc.JobID)) ?? alloc.Job;
        if (job is null)
        {
            return;
        }

        var eval = NewEvaluation.Of(newId().ToString(), job, EvalTrigger.NodeDrain, write.Index, write.Now);
        write.Evals.Put(eval, write.Index);
        write.Events.Evaluation(EventType.AllocationUpdateDesiredStatus, eval);
    }

    private static void End(WriteTransaction write, DrainEnd end)
    {
        if (write.Nodes.Find(end.NodeId) is not { } node || !end.AppliesTo(node))
        {
            return;
        }

        var index = write.NextIndex();
        NodeChange.Put(write, NodeDrainRules.Complete(node, end.DeadlineReached, index, write.Now), EventType.NodeDrain);
    }
}

/// <summary>An allocation that a drain moves to another node.</summary>
/// <param name="DisablePlacement">
/// Whether the allocation is stopped without a replacement. Nomad: this applies to batch allocations at a deadline.
/// </param>
internal readonly record struct DrainMark(UuidKey AllocId, bool DisablePlacement);

/// <summary>The end of a drain.</summary>
internal sealed record DrainEnd
{
    private DrainEnd(UuidKey nodeId, DrainStrategy? finished) => (NodeId, Finished) = (nodeId, finished);

    public UuidKey NodeId { get; }

    public bool DeadlineReached => Finished is null;

    private DrainStrategy? Finished { get; }

    /// <summary>Ends a drain that has nothing left to move. If the drain was changed in the meantime, it continues.</summary>
    public static DrainEnd WhenDone(UuidKey nodeId, DrainStrategy drain) => new(nodeId, drain);

    /// <summary>Ends a drain whose deadline has passed. Nomad: a deadline ends any drain that is in progress.</summary>
    public static DrainEnd AtDeadline(UuidKey nodeId) => new(nodeId, null);

    public bool AppliesTo(Node node) => DeadlineReached || node.DrainStrategy == Finished;
}
