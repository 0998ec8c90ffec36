using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// The body of PUT /v1/node/:id/drain. The type of its NodeID is checked, but the value is ignored: the path names the node.
/// </summary>
internal sealed class DrainRequest
{
    public static readonly GoObject<DrainRequest> Form = new GoObject<DrainRequest>("api.NodeUpdateDrainRequest")
        .Ignored("NodeID", GoKinds.String)
        .Member("DrainSpec", GoKinds.Pointer(DrainSpecRequest.Form), r => r.DrainSpec, (r, v) => r.DrainSpec = v)
        .Bool("MarkEligible", (r, v) => r.MarkEligible = v)
        .Member("Meta", GoKinds.StringMap, r => r.Meta, (r, v) => r.Meta = v);

    /// <summary>Null cancels the drain.</summary>
    public DrainSpecRequest? DrainSpec { get; set; }

    /// <summary>Nomad: this value has an effect only without a <see cref="DrainSpec"/>.</summary>
    public bool MarkEligible { get; set; }

    public Dictionary<string, string>? Meta { get; set; }
}

/// <summary>The settings of a drain.</summary>
internal sealed class DrainSpecRequest
{
    public static readonly GoObject<DrainSpecRequest> Form = new GoObject<DrainSpecRequest>("api.DrainSpec")
        .Int("Deadline", (r, v) => r.Deadline = v, "time.Duration")
        .Bool("IgnoreSystemJobs", (r, v) => r.IgnoreSystemJobs = v);

    /// <summary>
    /// The nanoseconds from now until remaining allocations are stopped. 0 means no deadline, and a negative value stops them at once.
    /// </summary>
    public long Deadline { get; set; }

    public bool IgnoreSystemJobs { get; set; }
}

/// <summary>A request to start, change or cancel a drain.</summary>
/// <param name="Spec">The settings of the drain, or null to cancel it.</param>
/// <param name="MarkEligible">Whether a node without a drain becomes eligible again.</param>
/// <param name="Meta">The metadata for the node's LastDrain.</param>
/// <param name="AccessorId">The accessor ID of the caller for the node's LastDrain.</param>
internal sealed record DrainChange(DrainSpec? Spec, bool MarkEligible, IReadOnlyDictionary<string, string>? Meta, string AccessorId);

/// <summary>The effects of starting, changing, cancelling and completing a drain on a node.</summary>
internal static class NodeDrainRules
{
    /// <summary>
    /// Applies a drain request. Nomad: a request with a DrainSpec starts a drain or changes its settings. A request without one cancels the
    /// drain and can make the node eligible.
    /// </summary>
    /// <param name="node">The stored node.</param>
    /// <param name="request">The request.</param>
    /// <param name="index">The index of the write.</param>
    /// <param name="now">The time of the write.</param>
    public static Node Apply(Node node, DrainChange request, ulong index, Timestamp now)
    {
        var changed = node with
        {
            DrainStrategy = request.Spec is null ? null : Strategy(node.DrainStrategy, request.Spec, now),
            LastDrain = Record(node, request, now),
            SchedulingEligibility = Eligibility(node, request),
            StatusUpdatedAt = now.UnixSeconds,
            ModifyIndex = index,
        };
        return EventOf(node, request, index, now) is { } added ? changed with { Events = NodeEvents.Append(node.Events, added) } : changed;
    }

    /// <summary>
    /// Completes a drain. Nomad: the node stays ineligible, and the Meta and AccessorID of its LastDrain do not change. If a deadline
    /// passes after its drain was completed or cancelled, the event is still added, and LastDrain does not change.
    /// </summary>
    public static Node Complete(Node node, bool deadlineReached, ulong index, Timestamp now) => node with
    {
        DrainStrategy = null,
        LastDrain = node is { DrainStrategy: null } or { LastDrain: null }
            ? node.LastDrain
            : node.LastDrain with { Status = DrainStatus.Complete, UpdatedAt = now.WholeSecond() },
        StatusUpdatedAt = now.UnixSeconds,
        ModifyIndex = index,
        Events = NodeEvents.Append(node.Events, NodeEvents.DrainComplete(now, index, deadlineReached)),
    };

    private static DrainStrategy Strategy(DrainStrategy? old, DrainSpec spec, Timestamp now) => new()
    {
        Deadline = spec.Deadline,
        IgnoreSystemJobs = spec.IgnoreSystemJobs,
        ForceDeadline = spec.Deadline > 0 ? now.AddNanoseconds(spec.Deadline) : default,
        StartedAt = old?.StartedAt ?? now,
    };

    private static DrainMetadata? Record(Node node, DrainChange request, Timestamp now)
    {
        if (node.DrainStrategy is null && request.Spec is null)
        {
            return node.LastDrain;
        }

        var at = now.WholeSecond();
        var old = node.DrainStrategy is null ? null : node.LastDrain;
        return new DrainMetadata
        {
            StartedAt = old?.StartedAt ?? at,
            UpdatedAt = at,
            Status = request.Spec is null ? DrainStatus.Canceled : DrainStatus.Draining,
            AccessorID = request.AccessorId,
            Meta = old is not null && request.Meta is null or { Count: 0 } ? old?.Meta ?? request.Meta : request.Meta,
        };
    }

    private static string Eligibility(Node node, DrainChange request)
    {
        if (request.Spec is not null)
        {
            return NodeEligibility.Ineligible;
        }

        return request.MarkEligible ? NodeEligibility.Eligible : node.SchedulingEligibility;
    }

    private static NodeEvent? EventOf(Node node, DrainChange request, ulong index, Timestamp now) =>
        (node.DrainStrategy, request.Spec) switch
        {
            (null, null) => null,
            (null, _) => NodeEvents.DrainSet(now, index),
            (_, null) => NodeEvents.DrainDisabled(now, index),
            _ => NodeEvents.DrainUpdated(now, index),
        };
}

/// <summary>The writes of the drainer: it marks allocations that have to move, and it ends drains.</summary>
internal sealed class DrainWrites(StateStore store, Func<Guid> newId)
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
        if (write.Nodes.Find(end.NodeId) is not { } node || (!end.DeadlineReached && node.DrainStrategy != end.Strategy))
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
/// <param name="NodeId">The ID of the node.</param>
/// <param name="Strategy">
/// The drain that ends. If the drain was changed in the meantime, it continues. Null if the deadline has passed. Nomad: a deadline ends any
/// drain that is in progress.
/// </param>
internal sealed record DrainEnd(UuidKey NodeId, DrainStrategy? Strategy)
{
    public bool DeadlineReached => Strategy is null;
}
