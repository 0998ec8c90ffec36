using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Records;

/// <summary>An allocation, with the properties that both lists and single allocations have.</summary>
public sealed record NomadAllocation : NomadRecord
{
    /// <summary>Gets the ID, a UUID.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the name, in the form <c>job.group[0]</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the namespace of the job.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>Gets the ID of the job.</summary>
    public string JobID { get; init; } = "";

    /// <summary>Gets the name of the task group.</summary>
    public string TaskGroup { get; init; } = "";

    /// <summary>Gets the ID of the node.</summary>
    public string NodeID { get; init; } = "";

    /// <summary>Gets the name of the node.</summary>
    public string NodeName { get; init; } = "";

    /// <summary>Gets the ID of the evaluation that placed the allocation.</summary>
    public string EvalID { get; init; } = "";

    /// <summary>Gets the desired status that the scheduler set: <c>run</c>, <c>stop</c> or <c>evict</c>.</summary>
    public string DesiredStatus { get; init; } = "";

    /// <summary>Gets the reason for the desired status.</summary>
    public string DesiredDescription { get; init; } = "";

    /// <summary>
    /// Gets the status that the client reported: <c>pending</c>, <c>running</c>, <c>complete</c>, <c>failed</c>, <c>lost</c> or
    /// <c>unknown</c>.
    /// </summary>
    public string ClientStatus { get; init; } = "";

    /// <summary>Gets the reason for the client status.</summary>
    public string ClientDescription { get; init; } = "";

    /// <summary>Gets the deployment health, or null if it is not known yet.</summary>
    public NomadAllocationHealth? DeploymentStatus { get; init; }

    /// <summary>Gets the ID of the allocation that replaces this one, or an empty string.</summary>
    public string NextAllocation { get; init; } = "";

    /// <summary>Gets the index of the write that created the allocation.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>Gets the index of the last write that changed the allocation.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>Gets whether the allocation is running and should continue to run.</summary>
    internal bool IsRunning => ClientStatus == "running" && DesiredStatus == "run";

    internal bool HasEnded => ClientStatus is "complete" or "failed" or "lost";

    /// <summary>Gets the version of the job, which only the allocations of a list have.</summary>
    internal ulong JobVersion => Other.TryGetValue(nameof(JobVersion), out var version) ? version.GetUInt64() : 0;

    /// <summary>Returns the name, the node and the status in one short line.</summary>
    public override string ToString() => ShortText.OfAllocation(this);
}
