using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Drains nodes in a temporary cluster with a manual clock, and records how many allocations of each job run.</summary>
internal sealed class Rehearsal(StateStore store, NamedSnapshots snapshots, CurrentMode mode, NodeWrites writes, ClockDriver driver)
{
    private readonly Dictionary<GroupKey, GroupRecord> _groups = [];
    private readonly List<RehearsalStep> _timeline = [];
    private readonly DateTimeOffset _start = driver.Clock.GetUtcNow();

    /// <param name="saved">The state to begin with.</param>
    /// <param name="nodes">The nodes to drain.</param>
    /// <param name="drain">The drain to start on each node.</param>
    /// <param name="longest">The time on the cluster's clock after which the rehearsal ends, whether or not the drains have.</param>
    /// <param name="cancellation">Ends the rehearsal early.</param>
    public async Task<RehearsalReport> RunAsync(
        NamedSnapshot saved, IReadOnlyList<Node> nodes, DrainSpec drain, TimeSpan longest, CancellationToken cancellation)
    {
        await snapshots.RestoreAsync(saved with { Mode = mode.Value with { UseJobTimes = true }, ManualTime = _start });
        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        var before = store.Current;
        foreach (var node in nodes)
        {
            foreach (var alloc in before.AllocsOnNode(UuidKey.Of(node.ID)))
            {
                if (!alloc.IsTerminal)
                {
                    _groups.TryAdd(GroupKey.Of(alloc), new GroupRecord());
                }
            }
        }

        Observe();
        foreach (var node in nodes)
        {
            await writes.DrainAsync(node.ID, new DrainChange(drain, MarkEligible: false, Meta: null, AccessorId: ""));
        }

        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        Observe();
        while (!IsOver(nodes) && driver.Clock.NextDue is { } next && next - _start <= longest)
        {
            if (!(await driver.AdvanceAsync(next - driver.Clock.GetUtcNow(), cancellation)).Succeeded(out _, out _))
            {
                // The clock cannot go that far, or the server is stopping.
                break;
            }

            Observe();
        }

        return Report(nodes);
    }

    private TimeSpan Elapsed => driver.Clock.GetUtcNow() - _start;

    private bool IsDraining(Node node) => store.Current.Nodes.Find(UuidKey.Of(node.ID))?.Record.DrainStrategy is not null;

    /// <summary>The drains have ended, and what they moved runs again or has no place.</summary>
    private bool IsOver(IReadOnlyList<Node> nodes) => !nodes.Any(IsDraining) && _groups.Values.All(group => group.Unsettled == 0);

    private void Observe()
    {
        var state = store.Current;
        foreach (var (key, group) in _groups)
        {
            var job = new JobKey(key.Namespace, key.JobID);
            var (running, unsettled) = (0, 0);
            foreach (var eval in state.EvalsOfJob(job))
            {
                unsettled += eval.Status == EvalStatus.Pending ? 1 : 0;
            }

            foreach (var alloc in state.AllocsOfJob(job))
            {
                if (alloc.TaskGroup == key.TaskGroup && !alloc.IsClientTerminal)
                {
                    running += alloc.ClientStatus == AllocClientStatus.Running ? 1 : 0;
                    unsettled += alloc.IsServerTerminal || alloc.ClientStatus == AllocClientStatus.Pending ? 1 : 0;
                }
            }

            if (group.Observe(Elapsed, running, unsettled))
            {
                _timeline.Add(new RehearsalStep(DurationText.Of(Elapsed), key.Namespace, key.JobID, key.TaskGroup, running));
            }
        }
    }

    private RehearsalReport Report(IReadOnlyList<Node> nodes)
    {
        var state = store.Current;
        var jobs = _groups
            .OrderBy(group => group.Key.ToString(), StringComparer.Ordinal)
            .Select(group => new RehearsalJob(
                group.Key.Namespace,
                group.Key.JobID,
                group.Key.TaskGroup,
                group.Value.Before,
                group.Value.Lowest,
                group.Value.Running,
                DurationText.Of(group.Value.TimeBelow),
                ReasonOf(state, group.Key)));
        return new RehearsalReport(nodes.Count, !nodes.Any(IsDraining), DurationText.Of(Elapsed), [.. jobs], _timeline);
    }

    /// <summary>Explains why allocations of a group have no place; empty if all have one.</summary>
    private static string ReasonOf(Snapshot state, GroupKey key)
    {
        foreach (var eval in state.EvalsOfJob(new JobKey(key.Namespace, key.JobID)))
        {
            if (eval.Status == EvalStatus.Blocked && eval.FailedTGAllocs?.GetValueOrDefault(key.TaskGroup) is { } metric)
            {
                return PlacementFailure.Describe(metric);
            }
        }

        return "";
    }

    private readonly record struct GroupKey(string Namespace, string JobID, string TaskGroup)
    {
        public static GroupKey Of(Allocation alloc) => new(alloc.Namespace, alloc.JobID, alloc.TaskGroup);
    }

    /// <summary>The number of running allocations of one group over time.</summary>
    private sealed class GroupRecord
    {
        private TimeSpan _observed;
        private bool _isFirst = true;

        public int Before { get; private set; }

        public int Running { get; private set; }

        public int Lowest { get; private set; }

        /// <summary>The number of evaluations that wait, and of allocations that are starting or stopping.</summary>
        public int Unsettled { get; private set; }

        /// <summary>For how long fewer allocations were running than before the drain.</summary>
        public TimeSpan TimeBelow { get; private set; }

        /// <returns>Whether the number of running allocations has changed.</returns>
        public bool Observe(TimeSpan elapsed, int running, int unsettled)
        {
            if (_isFirst)
            {
                (Before, Lowest) = (running, running);
            }
            else if (Running < Before)
            {
                TimeBelow += elapsed - _observed;
            }

            var hasChanged = _isFirst || running != Running;
            (_isFirst, _observed, Running, Unsettled, Lowest) = (false, elapsed, running, unsettled, Math.Min(Lowest, running));
            return hasChanged;
        }
    }
}

/// <summary>The result of a rehearsal.</summary>
/// <param name="Nodes">The number of drained nodes.</param>
/// <param name="Finished">Whether all drains ended within the time limit.</param>
/// <param name="Duration">The time that it took on the cluster's clock.</param>
/// <param name="Jobs">The task groups that had allocations on the nodes.</param>
/// <param name="Timeline">Each change of a group's number of running allocations.</param>
internal sealed record RehearsalReport(
    int Nodes, bool Finished, string Duration, IReadOnlyList<RehearsalJob> Jobs, IReadOnlyList<RehearsalStep> Timeline);

/// <summary>A task group during the rehearsal.</summary>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Before">The number of allocations that ran before the drain.</param>
/// <param name="Lowest">The lowest number that ran at any time.</param>
/// <param name="After">The number that ran at the end.</param>
/// <param name="TimeBelow">For how long fewer allocations ran than before.</param>
/// <param name="Unplaced">Why allocations found no node; empty if all did.</param>
internal sealed record RehearsalJob(
    string Namespace, string JobID, string TaskGroup, int Before, int Lowest, int After, string TimeBelow, string Unplaced);

/// <summary>A change of the number of running allocations.</summary>
/// <param name="After">The time since the start of the drain.</param>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Running">The number of running allocations.</param>
internal sealed record RehearsalStep(string After, string Namespace, string JobID, string TaskGroup, int Running);
