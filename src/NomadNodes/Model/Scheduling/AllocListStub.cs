namespace NomadNodes.Model;

/// <summary>An allocation in lists. Nomad: all members are included, even if they are null or empty.</summary>
[NomadStub]
internal readonly partial struct AllocListStub(Allocation alloc, AllocListFields fields)
{
    public string ID => alloc.ID;

    public string EvalID => alloc.EvalID;

    public string Name => alloc.Name;

    public string Namespace => alloc.Namespace;

    public string NodeID => alloc.NodeID;

    public string NodeName => alloc.NodeName;

    public string JobID => alloc.JobID;

    public string JobType => alloc.Job?.Type ?? "";

    public ulong JobVersion => alloc.Job?.Version ?? 0;

    public string TaskGroup => alloc.TaskGroup;

    public AllocatedResources? AllocatedResources => (fields & AllocListFields.Resources) != 0 ? alloc.AllocatedResources : null;

    public string DesiredStatus => alloc.DesiredStatus;

    public string DesiredDescription => alloc.DesiredDescription;

    public string ClientStatus => alloc.ClientStatus;

    public string ClientDescription => alloc.ClientDescription;

    public DesiredTransition DesiredTransition => alloc.DesiredTransition;

    public IReadOnlyDictionary<string, TaskState>? TaskStates => (fields & AllocListFields.TaskStates) != 0 ? alloc.TaskStates : null;

    public AllocDeploymentStatus? DeploymentStatus => alloc.DeploymentStatus;

    public string FollowupEvalID => alloc.FollowupEvalID;

    public string NextAllocation => alloc.NextAllocation;

    public RescheduleTracker? RescheduleTracker => alloc.RescheduleTracker;

    public IReadOnlyList<string>? PreemptedAllocations => alloc.PreemptedAllocations;

    public string PreemptedByAllocation => alloc.PreemptedByAllocation;

    public ulong CreateIndex => alloc.CreateIndex;

    public ulong ModifyIndex => alloc.ModifyIndex;

    public long CreateTime => alloc.CreateTime;

    public long ModifyTime => alloc.ModifyTime;

    internal static void Write(GoWriter w, Allocation alloc, AllocListFields fields) => new AllocListStub(alloc, fields).WriteTo(w);
}

/// <summary>The members of an allocation's stub that are included only on request.</summary>
[Flags]
internal enum AllocListFields
{
    None = 0,
    Resources = 1,
    TaskStates = 2,

    /// <summary>Nomad: by default, the list contains the task states, but not the resources.</summary>
    Default = TaskStates,
}
