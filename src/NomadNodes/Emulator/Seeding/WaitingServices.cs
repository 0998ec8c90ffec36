using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Finds the services whose saved allocations await a replacement. An export learns that from evaluations and summaries, which saved
/// output lacks. A group that is merely below its count does not wait, because the rest can run on nodes that were not saved.
/// </summary>
internal static class WaitingServices
{
    /// <param name="requests">The allocations of a seed, each with its job.</param>
    public static HashSet<JobKey> Find(IEnumerable<RequestedAllocation> requests) =>
    [
        .. from request in requests
           where request.Job is { Type: JobType.Service, Stop: false }
           group request.Given by (request.Key, Group: request.GroupOf(request.Job!)) into allocs
           where allocs.Key.Group is { } taskGroup && IsWaiting(taskGroup, [.. allocs])
           select allocs.Key.Key,
    ];

    private static bool IsWaiting(TaskGroup group, List<Allocation> allocs)
    {
        if (allocs.Count(alloc => !alloc.IsTerminal && !NeedsReplacement(alloc, group)) >= group.Count)
        {
            return false;
        }

        // An allocation has the job that it ran, so only the stop of another one shows that the job was later stopped or scaled down.
        var lastSurplus = allocs.Max(alloc => alloc.DesiredDescription == Descriptions.AllocNotNeeded ? alloc.AllocModifyIndex : 0);

        // Nomad: a replacement that has waited for capacity takes the name of its predecessor, but does not become its NextAllocation.
        var newest = allocs.GroupBy(alloc => alloc.Name).Select(named => named.MaxBy(alloc => alloc.CreateIndex)!);

        // Only saved output has indexes.
        return newest.Any(alloc => alloc is { CreateIndex: > 0, NextAllocation: "" }
            && alloc.AllocModifyIndex >= lastSurplus
            && NeedsReplacement(alloc, group));
    }

    private static bool NeedsReplacement(Allocation alloc, TaskGroup group) => alloc switch
    {
        { DesiredDescription: Descriptions.AllocNotNeeded } => false,
        { IsMigrating: true } or { DesiredDescription: Descriptions.AllocLost } or { DesiredStatus: AllocDesiredStatus.Evict } => true,
        { ClientStatus: AllocClientStatus.Unknown } => group.ReplacesDisconnected,
        // Nomad: a failed deployment replaces nothing, and saved output does not show whether this one has failed.
        { DeploymentID.Length: > 0, DeploymentStatus.Healthy: false } => false,
        { ClientStatus: AllocClientStatus.Failed } =>
            Rescheduling.Next(alloc, group.ReschedulePolicy, Rescheduling.FailedAt(alloc)) is not null,
        _ => false,
    };
}
