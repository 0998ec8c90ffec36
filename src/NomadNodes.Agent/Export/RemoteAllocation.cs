using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>The members of an allocation's stub that decide whether a seed needs the allocation.</summary>
internal sealed class RemoteAllocation(JsonObject stub)
{
    private static readonly string[] SeedMembers =
    [
        "ID", "Namespace", "JobID", "TaskGroup", "Name", "NodeID", "NodeName", "DesiredStatus", "DesiredTransition", "ClientStatus",
        "AllocatedResources", "NextAllocation", "RescheduleTracker", "CreateTime", "ModifyTime",
    ];

    public string TaskGroup { get; } = stub.Text("TaskGroup");

    public string NodeID { get; } = stub.Text("NodeID");

    public bool HasNodeName { get; } = stub.Text("NodeName").Length > 0;

    public string DesiredStatus { get; } = stub.Text("DesiredStatus");

    public string ClientStatus { get; } = stub.Text("ClientStatus");

    public string FollowupEvalID { get; } = stub.Text("FollowupEvalID");

    public long CreateIndex { get; } = stub.Number("CreateIndex");

    public long JobVersion { get; } = stub.Number("JobVersion");

    public bool IsMigrating { get; } = stub["DesiredTransition"].IsTrue("Migrate");

    public bool IsReplaced { get; } = stub.Text("NextAllocation").Length > 0;

    public bool HasEnded => ClientStatus is AllocClientStatus.Complete or AllocClientStatus.Failed or AllocClientStatus.Lost;

    public bool IsWanted => DesiredStatus == AllocDesiredStatus.Run;

    // Unknown allocations are included, because their clients can come back.
    public bool IsLive => IsWanted && !HasEnded;

    public bool HasFailed => IsWanted && ClientStatus == AllocClientStatus.Failed;

    /// <summary>Reduces the stub of this allocation to what a seed has.</summary>
    public JsonObject Reduce(JsonObject whole)
    {
        var own = whole.Only(SeedMembers);
        if (whole["DeploymentStatus"]?["Healthy"] is { } healthy)
        {
            own["DeploymentStatus"] = new JsonObject { ["Healthy"] = healthy.DeepClone() };
        }

        // An allocation repeats the networks of its job. The arguments for CNI are free text, and a copy needs them only in the job.
        var resources = own["AllocatedResources"];
        foreach (var network in resources.Items("Tasks").Append(resources?["Shared"]).SelectMany(owner => owner.Items("Networks")))
        {
            (network as JsonObject)?.Remove(nameof(NetworkResource.CNI));
        }

        // The time of the failure decides whether an attempt is left. The task states stay out, because their events can have secrets.
        if (HasFailed && whole.Items("TaskStates").Select(task => task.Time("FinishedAt")).DefaultIfEmpty().Max() is { IsZero: false } end)
        {
            own["ModifyTime"] = end.ToUnixNanoseconds();
        }

        return own;
    }
}
