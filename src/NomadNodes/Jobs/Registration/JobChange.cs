using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Compares a registration with the stored job.</summary>
internal static class JobChange
{
    /// <summary>
    /// Gets whether a registration changes nothing. Members that the server sets are not compared. Nomad: the token of the registration is
    /// compared, and so is the ParentID, which a registration removes. Nomad 1.11.3 also creates one new version if a job with a scaling
    /// block is read and sent again, which this server does not.
    /// </summary>
    public static bool IsNone(Job known, Job sent) =>
        WireBytes.Of(WithServersMembers(sent, known)).AsSpan().SequenceEqual(WireBytes.Of(known));

    /// <summary>Returns the job with the counts of the existing groups.</summary>
    public static Job WithKnownCounts(Job sent, Job known) => sent with
    {
        TaskGroups =
        [
            .. sent.TaskGroups!.Select(group =>
                known.TaskGroups?.FirstOrDefault(one => one.Name == group.Name) is { } old ? group with { Count = old.Count } : group),
        ],
    };

    /// <summary>Returns the job with the resources of the existing tasks.</summary>
    public static Job WithKnownResources(Job sent, Job known) => sent with
    {
        TaskGroups =
        [
            .. sent.TaskGroups!.Select(group =>
                known.TaskGroups?.FirstOrDefault(one => one.Name == group.Name) is { } old ? WithKnownResources(group, old) : group),
        ],
    };

    private static TaskGroup WithKnownResources(TaskGroup sent, TaskGroup known) => sent with
    {
        Tasks =
        [
            .. sent.Tasks!.Select(task =>
                known.Tasks?.FirstOrDefault(one => one.Name == task.Name) is { } old ? task with { Resources = old.Resources } : task),
        ],
    };

    private static Job WithServersMembers(Job sent, Job known) => sent with
    {
        Dispatched = known.Dispatched,
        DispatchIdempotencyToken = known.DispatchIdempotencyToken,
        Status = known.Status,
        StatusDescription = known.StatusDescription,
        Stable = known.Stable,
        Version = known.Version,
        SubmitTime = known.SubmitTime,
        CreateIndex = known.CreateIndex,
        ModifyIndex = known.ModifyIndex,
        JobModifyIndex = known.JobModifyIndex,
        VersionTag = known.VersionTag,
    };
}
