using System.Text.Json.Nodes;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Cli.Export;

/// <summary>A job of the cluster with its work. Decides what a copy needs to continue that work, and keeps nothing else.</summary>
/// <param name="job">The whole job.</param>
/// <param name="record">The job as the seed has it.</param>
/// <param name="hasQueuedWork">Whether its summary counts allocations that have no place.</param>
internal sealed class RemoteJob(JsonObject job, SeedRecord record, bool hasQueuedWork)
{
    private readonly string _type = job.Text("Type");
    private readonly long _version = job.Number("Version");
    private readonly long _createIndex = job.Number("CreateIndex");
    private readonly bool _isDead = job.Text("Status") == JobStatus.Dead;
    private readonly List<Group> _groups =
        [.. job.Items("TaskGroups").Select(group => new Group(group.Text("Name"), group.Number("Count")))];
    private readonly List<Work> _work = [];
    private readonly HashSet<string> _pendingEvals = [];
    private (long CreateIndex, string Status) _lastDeployment = (-1, "");

    public JobKey Key { get; } = job.JobKeyIn("ID");

    public string NodePool { get; } = job.Text("NodePool");

    public string Region { get; } = job.Text("Region");

    public IReadOnlyList<GroupVolume> Volumes { get; } =
        [.. job.Items("TaskGroups").SelectMany(group => group.Items("Volumes")).Select(VolumeOf)];

    /// <summary>Gets whether the job is batch work without a run_for.</summary>
    public bool HasUnknownLength { get; } =
        JobType.Finishes(job.Text("Type"))
        && job["Periodic"] is null
        && (job["ParameterizedJob"] is null || job.IsTrue("Dispatched"))
        && job.Items("TaskGroups")
            .SelectMany(group => group.Items("Tasks"))
            .Any(task => task["Lifecycle"] is null && task["Config"].Text("run_for").Length == 0);

    /// <summary>Gets whether the rollout of the job's version is in progress or has failed. Both limit what the scheduler does.</summary>
    /// <remarks>In the copy, all its allocations count as the newest version, and the next evaluation brings them to the count.</remarks>
    public bool IsInRollout =>
        LiveAllocations.Any(alloc => !IsOfThisVersion(alloc.CreateIndex, alloc.JobVersion))
        || _lastDeployment.Status is not ("" or DeploymentStatus.Successful or DeploymentStatus.Cancelled);

    /// <summary>
    /// Gets whether the evaluation at the start of the copy can change the counts. Nomad: depending on the version, the next evaluation
    /// replaces stopped batch work, or takes it for finished.
    /// </summary>
    public bool WaitsWithStoppedWork =>
        _type == JobType.Batch && IsWaiting && _groups.SelectMany(WorkOf).Any(work => work.Alloc.DesiredStatus == AllocDesiredStatus.Stop);

    public bool HasLiveAllocations => LiveAllocations.Any();

    /// <summary>Gets whether the job has unknown allocations, and the copy has no evaluation that lets them expire.</summary>
    /// <remarks>"Evaluate": true would, but it also places a system job on further nodes, and retries its failed allocations.</remarks>
    public bool KeepsUnknownWork => !IsWaiting && LiveAllocations.Any(alloc => alloc.ClientStatus == AllocClientStatus.Unknown);

    /// <summary>Gets whether work is queued, awaits its reschedule, or is about to move.</summary>
    private bool IsWaiting => _pendingEvals.Count > 0 || hasQueuedWork || LiveAllocations.Any(alloc => alloc.IsMigrating);

    private IEnumerable<RemoteAllocation> LiveAllocations => _work.Select(work => work.Alloc).Where(alloc => alloc.IsLive);

    public void AddAllocation(JsonObject stub, SeedRecordFactory records)
    {
        var alloc = new RemoteAllocation(stub);
        if (alloc.IsLive || CanHoldPlace(alloc))
        {
            _work.Add(new Work(alloc, records.Create(alloc.Reduce(stub), ModelJson.Default.Allocation)));
        }
    }

    public void AddEvaluation(JsonObject eval)
    {
        if (eval.Text("Status") == EvalStatus.Pending)
        {
            _pendingEvals.Add(eval.Text("ID"));
        }
    }

    public void AddDeployment(JsonObject deployment)
    {
        var index = deployment.Number("CreateIndex");
        if (IsOfThisVersion(index, deployment.Number("JobVersion")) && index > _lastDeployment.CreateIndex)
        {
            _lastDeployment = (index, deployment.Text("Status"));
        }
    }

    /// <summary>Gets the job for the seed. A dead service must stay dead, even if its failed allocations have been collected.</summary>
    public SeedRecord Describe(bool withAllocations) =>
        withAllocations && (IsWaiting || _isDead) ? record.With(SeedJobs.Evaluate, IsWaiting) : record;

    /// <summary>Gets the allocations for the seed.</summary>
    /// <param name="nodes">The IDs of the seed's nodes.</param>
    public IEnumerable<SeedRecord> DescribeAllocations(IReadOnlySet<string> nodes) =>
        from work in _groups.SelectMany(WorkOf)
        let alloc = work.Alloc
        where nodes.Contains(alloc.NodeID) || (alloc.HasEnded && alloc.HasNodeName)
        let awaitsReschedule = alloc.HasFailed && _pendingEvals.Contains(alloc.FollowupEvalID)
        select awaitsReschedule ? work.Record.With("FollowupEvalID", alloc.FollowupEvalID) : work.Record;

    private static GroupVolume VolumeOf(JsonNode volume) => new()
    {
        Type = volume.Text("Type"),
        Source = volume.Text("Source"),
        Sticky = volume.IsTrue("Sticky"),
        AccessMode = volume.Text("AccessMode"),
        PerAlloc = volume.IsTrue("PerAlloc"),
    };

    // A purged job with the same ID can have left records behind.
    private bool IsOfThisJob(long createIndex) => createIndex >= _createIndex;

    private bool IsOfThisVersion(long createIndex, long version) => IsOfThisJob(createIndex) && version == _version;

    /// <summary>Gets whether an allocation that is not live can still hold a place, which the copy would otherwise fill.</summary>
    private bool CanHoldPlace(RemoteAllocation alloc) => IsOfThisJob(alloc.CreateIndex) && !alloc.IsReplaced && _type switch
    {
        JobType.Batch => alloc.JobVersion == _version,
        JobType.Sysbatch => true,
        JobType.System => alloc.IsWanted && alloc.JobVersion == _version,
        _ => alloc.HasFailed,
    };

    /// <summary>Gets the live allocations, and the others that hold a place. A service has only as many places as its count.</summary>
    private IEnumerable<Work> WorkOf(Group group)
    {
        var all = _work.FindAll(work => work.Alloc.TaskGroup == group.Name);
        var live = all.FindAll(work => work.Alloc.IsLive);
        var others = all.Where(work => !work.Alloc.IsLive);
        return live.Concat(_type is JobType.Batch or JobType.Sysbatch or JobType.System
            ? others
            : others.OrderByDescending(work => work.Alloc.CreateIndex).Take(int.CreateSaturating(group.Count - live.Count)));
    }

    private sealed record Group(string Name, long Count);

    private sealed record Work(RemoteAllocation Alloc, SeedRecord Record);
}
