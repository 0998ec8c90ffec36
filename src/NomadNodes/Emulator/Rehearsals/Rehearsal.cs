using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Drains nodes in a temporary cluster with a manual clock, and reports from its history.</summary>
internal sealed class Rehearsal(
    StateStore store, StateReplacer replacer, CurrentMode mode, NodeWriteService writes, ClockDriver driver, RunHistory history)
{
    private readonly HashSet<GroupKey> _groups = [];
    private readonly Dictionary<GroupKey, int> _running = [];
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
        await replacer.RestoreAsync(saved with { Parts = saved.Parts.With(mode.Value with { UseJobTimes = true }) });
        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        var before = store.Current;
        foreach (var node in nodes)
        {
            foreach (var alloc in before.AllocsOnNode(UuidKey.Of(node.ID)))
            {
                if (!alloc.IsTerminal)
                {
                    _groups.Add(GroupKey.Of(alloc));
                }
            }
        }

        history.TakeBaseline(AddToTimeline);
        foreach (var node in nodes)
        {
            await writes.DrainAsync(node.ID, new DrainChange(drain, MarkEligible: false, Meta: null, AccessorId: ""));
        }

        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        while (!IsOver(nodes) && driver.Clock.NextDue is { } next && next - _start <= longest)
        {
            if (!(await driver.AdvanceAsync(next - driver.Clock.GetUtcNow(), cancellation)).Succeeded(out _, out _))
            {
                // The clock cannot go that far, or the server is stopping.
                break;
            }
        }

        return Report(nodes);
    }

    private TimeSpan Elapsed => driver.Clock.GetUtcNow() - _start;

    private bool IsDraining(Node node) => store.Current.Nodes.Find(UuidKey.Of(node.ID))?.Record.DrainStrategy is not null;

    /// <summary>The drains have ended, and what they moved runs again or has no place.</summary>
    private bool IsOver(IReadOnlyList<Node> nodes) => !nodes.Any(IsDraining) && _groups.All(IsSettled);

    /// <summary>No evaluation waits, and no allocation is starting or stopping.</summary>
    private bool IsSettled(GroupKey key)
    {
        var (state, job) = (store.Current, new JobKey(key.Namespace, key.JobID));
        return state.EvalsOfJob(job).All(eval => eval.Status != EvalStatus.Pending)
            && !state.AllocsOfJob(job).Any(alloc =>
                alloc.TaskGroup == key.TaskGroup
                && !alloc.IsClientTerminal
                && (alloc.IsServerTerminal || alloc.ClientStatus == AllocClientStatus.Pending));
    }

    private void AddToTimeline(GroupHistory group, DateTimeOffset time)
    {
        var (key, running) = (group.Key, group.Course.Running);
        if (_groups.Contains(key) && _running.GetValueOrDefault(key, -1) != running)
        {
            _running[key] = running;
            _timeline.Add(new RehearsalStep(DurationText.Of(time - _start), key.Namespace, key.JobID, key.TaskGroup, running));
        }
    }

    private RehearsalReport Report(IReadOnlyList<Node> nodes)
    {
        var jobs = history.Read().Groups
            .Where(group => _groups.Contains(new GroupKey(group.Namespace, group.JobID, group.TaskGroup)))
            .Select(group => RehearsalJob.Of(group, store.Current));
        var rehearsed = nodes.Select(node => node.ID).ToHashSet();
        List<DrainView> open = [.. DrainView.AllOf(store.Current).Where(drain => rehearsed.Contains(drain.ID))];
        return new RehearsalReport(nodes.Count, open.Count == 0, DurationText.Of(Elapsed), [.. jobs], [.. _timeline], open);
    }
}

/// <summary>The result of a rehearsal.</summary>
/// <param name="Nodes">The number of drained nodes.</param>
/// <param name="Finished">Whether all drains ended within the time limit.</param>
/// <param name="Duration">The time that it took on the cluster's clock.</param>
/// <param name="Jobs">The task groups that had allocations on the nodes.</param>
/// <param name="Timeline">Each change of a group's number of running allocations.</param>
/// <param name="Drains">The drains that have not ended, and what they wait for.</param>
internal sealed record RehearsalReport(
    int Nodes,
    bool Finished,
    string Duration,
    IReadOnlyList<RehearsalJob> Jobs,
    IReadOnlyList<RehearsalStep> Timeline,
    IReadOnlyList<DrainView> Drains);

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
    string Namespace, string JobID, string TaskGroup, int Before, int Lowest, int After, string TimeBelow, string Unplaced)
{
    public static RehearsalJob Of(GroupView group, Snapshot state) => new(
        group.Namespace,
        group.JobID,
        group.TaskGroup,
        group.Course.Before,
        group.Course.Lowest,
        After: group.Course.Running,
        DurationText.Of(group.Course.TimeBelow),
        JobWaits.FailureOf(state, new JobKey(group.Namespace, group.JobID), group.TaskGroup) is { } failure
            ? PlacementFailure.Describe(failure)
            : "");
}

/// <summary>A change of the number of running allocations.</summary>
/// <param name="After">The time since the start of the drain.</param>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Running">The number of running allocations.</param>
internal sealed record RehearsalStep(string After, string Namespace, string JobID, string TaskGroup, int Running);
