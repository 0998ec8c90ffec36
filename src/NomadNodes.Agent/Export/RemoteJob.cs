using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>A job of the cluster with its work. Decides what a copy needs to continue that work.</summary>
/// <param name="Job">The whole job.</param>
/// <param name="Stub">Its entry in the list, which has the summary.</param>
/// <param name="Allocs">The stubs of its allocations.</param>
/// <param name="PendingEvals">The IDs of its evaluations that have yet to run.</param>
/// <param name="Deployments">Its deployments.</param>
internal sealed record RemoteJob(
    JsonObject Job,
    JsonObject? Stub,
    IReadOnlyList<JsonObject> Allocs,
    IReadOnlySet<string> PendingEvals,
    IReadOnlyList<JsonObject> Deployments)
{
    private static readonly string[] AllocMembers =
    [
        "ID", "Namespace", "JobID", "TaskGroup", "Name", "NodeID", "NodeName", "DesiredStatus", "DesiredTransition", "ClientStatus",
        "AllocatedResources", "NextAllocation", "RescheduleTracker", "CreateTime", "ModifyTime",
    ];

    /// <summary>Gets whether work is queued, awaits its reschedule, or is about to move.</summary>
    public bool IsWaiting =>
        PendingEvals.Count > 0
        || (Stub?["JobSummary"]).Items("Summary").Any(group => group.Number("Queued") > 0)
        || Allocs.Any(alloc => IsLive(alloc) && alloc["DesiredTransition"].IsTrue("Migrate"));

    /// <summary>Gets whether the rollout of the job's version is in progress or has failed. Both limit what the scheduler does.</summary>
    public bool IsInRollout =>
        Allocs.Any(alloc => IsLive(alloc) && !IsOfThisVersion(alloc))
        || Deployments.Where(IsOfThisVersion).MaxBy(deployment => deployment.Number("CreateIndex")).Text("Status")
            is not ("" or DeploymentStatus.Successful or DeploymentStatus.Cancelled);

    /// <summary>
    /// Gets whether the evaluation at the start of the copy can change the counts. Nomad: depending on the version, the next evaluation
    /// replaces stopped batch work, or takes it for finished.
    /// </summary>
    public bool WaitsWithStoppedWork =>
        Job.Text("Type") == JobType.Batch
        && IsWaiting
        && Job.Items("TaskGroups").SelectMany(AllocationsOf).Any(alloc => alloc.Text("DesiredStatus") == AllocDesiredStatus.Stop);

    public bool HasUnknownWork => Allocs.Any(alloc => IsLive(alloc) && alloc.Text("ClientStatus") == AllocClientStatus.Unknown);

    /// <summary>Gets whether the setting Simulation:BatchDuration decides when the job ends in a copy.</summary>
    public bool HasUnknownLength =>
        Finishes
        && Job["Periodic"] is null
        && (Job["ParameterizedJob"] is null || Job.IsTrue("Dispatched"))
        && Job.Items("TaskGroups")
            .SelectMany(group => group.Items("Tasks"))
            .Any(task => task["Lifecycle"] is null && task["Config"].Text("run_for").Length == 0);

    private bool Finishes => JobType.Finishes(Job.Text("Type"));

    /// <summary>Gets the allocations for the seed.</summary>
    /// <param name="nodes">The IDs of the seed's nodes.</param>
    public IEnumerable<JsonObject> DescribeAllocations(IReadOnlySet<string> nodes) => Job.Items("TaskGroups")
        .SelectMany(AllocationsOf)
        .Where(alloc => nodes.Contains(alloc.Text("NodeID")) || (HasEnded(alloc) && alloc.Text("NodeName").Length > 0))
        .Select(Describe);

    private static bool HasEnded(JsonObject alloc) =>
        alloc.Text("ClientStatus") is AllocClientStatus.Complete or AllocClientStatus.Failed or AllocClientStatus.Lost;

    private static bool IsWanted(JsonObject alloc) => alloc.Text("DesiredStatus") == AllocDesiredStatus.Run;

    // Unknown allocations are included, because their clients can come back.
    private static bool IsLive(JsonObject alloc) => IsWanted(alloc) && !HasEnded(alloc);

    private static bool HasFailed(JsonObject alloc) => IsWanted(alloc) && alloc.Text("ClientStatus") == AllocClientStatus.Failed;

    // A purged job with the same ID can have left records behind.
    private bool IsOfThisJob(JsonObject record) => record.Number("CreateIndex") >= Job.Number("CreateIndex");

    private bool IsOfThisVersion(JsonObject record) => IsOfThisJob(record) && record.Number("JobVersion") == Job.Number("Version");

    /// <summary>Gets the live allocations, and the others that still hold a place, which the copy would otherwise fill.</summary>
    private IEnumerable<JsonObject> AllocationsOf(JsonNode group)
    {
        var all = Allocs.Where(alloc => alloc.Text("TaskGroup") == group.Text("Name")).ToList();
        var live = all.FindAll(IsLive);
        var unreplaced = all.Where(alloc => !IsLive(alloc) && IsOfThisJob(alloc) && alloc.Text("NextAllocation").Length == 0);
        return live.Concat(Job.Text("Type") switch
        {
            JobType.Batch => unreplaced.Where(IsOfThisVersion),
            JobType.Sysbatch => unreplaced,
            JobType.System => unreplaced.Where(IsWanted).Where(IsOfThisVersion),
            _ => unreplaced
                .Where(HasFailed)
                .OrderByDescending(alloc => alloc.Number("CreateIndex"))
                .Take(int.CreateSaturating(group.Number("Count") - live.Count)),
        });
    }

    private JsonObject Describe(JsonObject alloc)
    {
        var own = alloc.Only(AllocMembers);
        if (alloc["DeploymentStatus"]?["Healthy"] is { } healthy)
        {
            own["DeploymentStatus"] = new JsonObject { ["Healthy"] = healthy.DeepClone() };
        }

        if (!HasFailed(alloc))
        {
            return own;
        }

        if (PendingEvals.Contains(alloc.Text("FollowupEvalID")))
        {
            own["FollowupEvalID"] = alloc.Text("FollowupEvalID");
        }

        // The time of the failure decides whether an attempt is left. The task states stay out, because their events can have secrets.
        if (alloc.Items("TaskStates").Select(task => task.Time("FinishedAt")).DefaultIfEmpty().Max() is { IsZero: false } end)
        {
            own["ModifyTime"] = end.ToUnixNanoseconds();
        }

        return own;
    }
}
