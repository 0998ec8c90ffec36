using System.Collections.Immutable;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>The allocations that a drain has moved with quick clients, from which the least time of real clients follows.</summary>
internal sealed record DrainMoves(ImmutableList<(Allocation Alloc, ulong Index)> Moves)
{
    public static DrainMoves None { get; } = new([]);

    /// <summary>Gets the allocations of services that a write tells to leave their nodes.</summary>
    public static IEnumerable<Allocation> In(WriteRecord write) => write.Allocs
        .Where(edit => edit is { Before: { IsTerminal: false, IsMigrating: false }, After.IsMigrating: true })
        .Select(edit => edit.After!)
        .Where(alloc => alloc.Job?.Type == JobType.Service && !DrainPlanner.StopsLast(alloc.Job) && ClutterMarks.KindOf(alloc.Job) is null);

    public DrainMoves With(Allocation alloc, WriteRecord write) => new(Moves.Add((alloc, write.Index)));

    /// <summary>Gets the group for which real clients need longest, and a lower bound of that time in nanoseconds.</summary>
    /// <param name="allowed">The time of the drain. The bound can be 0 for a group that cannot need longer.</param>
    public (List<Allocation> Allocs, long Needed) Slowest(Snapshot state, Timestamp start, TimeSpan allowed) => Moves
        .GroupBy(move => (move.Alloc.Namespace, move.Alloc.JobID, move.Alloc.TaskGroup))
        .Select(group => (Allocs: group.Select(move => move.Alloc).ToList(), Needed: LeastTimeOf([.. group], state, start, allowed)))
        .DefaultIfEmpty((Allocs: [], Needed: 0))
        .MaxBy(group => group.Needed);

    // Nomad: each batch of max_parallel allocations but the first waits until the replacements of an earlier one are healthy.
    private static long LeastTimeOf(List<(Allocation Alloc, ulong Index)> moves, Snapshot state, Timestamp start, TimeSpan allowed)
    {
        var first = moves[0].Alloc;
        var key = new JobKey(first.Namespace, first.JobID);
        // An update or a stop of the job ends allocations too, whatever its migrate block says.
        if (state.Jobs.Find(key)?.Record is not { Stop: false } job || moves.Exists(move => move.Alloc.Job!.Version != job.Version))
        {
            return 0;
        }

        // More allocations move together if the group has a surplus, such as canaries.
        var batch = Math.Max(first.Group?.Migrate?.MaxParallel ?? 1, moves.CountBy(move => move.Index).Max(write => write.Value));
        Int128 waits = (moves.Count - 1) / batch;
        // The search below reads all allocations of the job, which is slow if many of its nodes drain.
        var migration = HealthTimes.Of(first with { DeploymentID = "" })!.Value;
        var longest = Math.Max(migration.MinHealthyTime, first.Group?.Update?.MinHealthyTime ?? 0);
        if (waits * longest / TimeSpan.NanosecondsPerTick <= allowed.Ticks)
        {
            return 0;
        }

        var wait = state.AllocsOfJob(key)
            .Where(alloc => alloc.TaskGroup == first.TaskGroup)
            .Where(alloc => alloc.DeploymentStatus is { Healthy: not null } status && status.Timestamp >= start)
            .Select(LeastWaitFor)
            .DefaultIfEmpty()
            .Min();
        return long.CreateSaturating(waits * wait);
    }

    // A failure can be known at once, and so can a health that an operator sets.
    private static long LeastWaitFor(Allocation alloc) =>
        alloc.DeploymentStatus?.Healthy is true && HealthTimes.Of(alloc) is { } times ? times.MinHealthyTime : 0;
}
