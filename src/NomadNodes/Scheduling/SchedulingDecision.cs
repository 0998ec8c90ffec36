using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The result of an evaluation. Its parts are written in the order of the members. The writer sets the indexes and times.
/// </summary>
internal sealed record SchedulingDecision
{
    /// <summary>Gets the follow-up evaluations and then the blocked ones. Each takes a separate index before the plan.</summary>
    public IReadOnlyList<Evaluation> CreatedEvals { get; init; } = [];

    /// <summary>Gets the plan, or null if nothing changes.</summary>
    public Plan? Plan { get; init; }

    /// <summary>
    /// Gets the completed evaluation. It is null if the evaluation was blocked and still is, because it is then not written.
    /// </summary>
    public Evaluation? Completed { get; init; }

    /// <summary>
    /// Gets the job's blocked evaluations that are no longer necessary. They are written at the index of <see cref="Completed"/>.
    /// </summary>
    public IReadOnlyList<Evaluation> CanceledEvals { get; init; } = [];

    /// <summary>
    /// Gets the evaluation that is still blocked, with the results for computed classes. It is for the queue of blocked evaluations and is
    /// never stored.
    /// </summary>
    public Evaluation? Reblocked { get; init; }

    /// <summary>Gets whether there is something to write.</summary>
    public bool ChangesState => CreatedEvals.Count > 0 || Plan is not null || Completed is not null || CanceledEvals.Count > 0;
}

/// <summary>Changes that are applied together at one index.</summary>
internal sealed record Plan
{
    public required string EvalID { get; init; }

    public IReadOnlyList<Allocation> Placed { get; init; } = [];

    public IReadOnlyList<PlannedUpdate> Updated { get; init; } = [];

    /// <summary>Gets one evaluation for each job with an evicted allocation.</summary>
    public IReadOnlyList<Evaluation> EvalsOfEvicted { get; init; } = [];

    public Deployment? CreatedDeployment { get; init; }

    /// <summary>Gets the cancelled deployments and those with new allocations.</summary>
    public IReadOnlyList<Deployment> UpdatedDeployments { get; init; } = [];

    public IReadOnlyList<Deployment> Deployments =>
        CreatedDeployment is { } created ? [.. UpdatedDeployments, created] : UpdatedDeployments;

    internal bool IsEmpty => Placed.Count == 0 && Updated.Count == 0 && CreatedDeployment is null && UpdatedDeployments.Count == 0;
}

/// <summary>An existing allocation after the changes of the plan.</summary>
internal sealed record PlannedUpdate(Allocation Allocation, UpdateReason Reason)
{
    /// <summary>
    /// Gets whether the AllocModifyIndex changes. If only the ID of the next allocation is set, only the ModifyIndex changes.
    /// </summary>
    internal bool MovesAllocModifyIndex => Reason != UpdateReason.Linked;
}

internal enum UpdateReason
{
    Stop,
    Migrate,
    Lost,
    InPlace,

    /// <summary>The allocation belongs to another job and makes room for a new one.</summary>
    Evicted,

    /// <summary>The allocation receives the ID of its follow-up evaluation.</summary>
    FollowUp,

    /// <summary>The allocation should be rescheduled, but no node has free resources.</summary>
    Unplaced,

    /// <summary>The node of the allocation is disconnected.</summary>
    Unknown,

    /// <summary>The node of the allocation has come back.</summary>
    Reconnected,

    /// <summary>Only the ID of the next allocation is set.</summary>
    Linked,
}
