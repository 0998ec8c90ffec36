using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Finds the services whose saved allocations await a replacement. An export learns that from evaluations and summaries, which saved
/// output lacks. A group that is merely below its count does not wait, because the rest can run on nodes that were not saved.
/// </summary>
/// <remarks>
/// The job's "Evaluate" corrects what saved allocations do not show. Without it, the seed can place work again if the job was stopped
/// after its allocations had ended, or if a replacement had to wait and runs on a node that was not saved. It never loses unknown work
/// that is batch or already replaced. It does not place work that has never run, has failed in a rollout that continues, or is batch.
/// </remarks>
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

    /// <summary>Warns if the evaluation of such a service also places allocations that the seed lacks.</summary>
    /// <param name="seed">A valid seed.</param>
    public static void Warn(StateDocument seed, DocumentErrors errors)
    {
        var requests = SeededJobs.RequestsOf(seed);
        var waiting = Find(requests);
        var growing = (
            from request in requests
            where waiting.Contains(request.Key) && seed.Evaluates?.ContainsKey((request.Key.Namespace, request.Key.ID)) is not true
            group request by request.Key into job
            let added = CountMissing([.. job])
            where added > 0
            select (job.Key.ID, Added: added)).ToList();
        if (growing is [var first, ..])
        {
            var others = growing.Count > 1 ? $" The same holds for {CountText.Of(growing.Count - 1, "other job")}." : "";
            errors.Warn(
                nameof(WaitingServices),
                () => $"Allocs: An allocation of the job '{first.ID}' awaits its replacement, so the scheduler also places the "
                    + $"{CountText.Of(int.CreateSaturating(first.Added), "allocation")} that the seed lacks.{others} "
                    + "Add the job's other allocations with their nodes, or set \"Evaluate\" in the job.");
        }
    }

    /// <param name="requests">The allocations of one job.</param>
    private static long CountMissing(List<RequestedAllocation> requests)
    {
        var job = requests[0].Job!;
        var byGroup = requests.ToLookup(request => request.GroupOf(job)?.Name, request => request.Given);
        return (job.TaskGroups ?? []).Sum(group => Math.Max(0, group.Count - CountPlaces(group, byGroup[group.Name])));
    }

    private static int CountPlaces(TaskGroup group, IEnumerable<Allocation> allocs) => allocs
        .Where(alloc => !alloc.IsTerminal || (alloc.NextAllocation.Length == 0 && NeedsReplacement(alloc, group)))
        .DistinctBy(alloc => alloc.Name)
        .Count();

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
