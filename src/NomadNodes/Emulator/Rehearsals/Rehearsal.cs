using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>One run of a rehearsal. It drains nodes in a temporary cluster with a manual clock.</summary>
internal sealed class Rehearsal(
    StateStore store, StateReplacer replacer, StepGate gate, NodeWriteService writes, ClockDriver driver, RunHistory history)
{
    // Longer than the drainer collects moves, so that the work of two nodes does not move in one write, not even at their deadlines.
    private static readonly TimeSpan BetweenDrains = MoveBatch.Window + TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<GroupKey, int> _running = [];
    private readonly Dictionary<GroupKey, int> _mostServing = [];
    private readonly List<RehearsalStep> _timeline = [];
    private readonly DateTimeOffset _start = driver.Clock.GetUtcNow();

    private TimeSpan Elapsed => driver.Clock.GetUtcNow() - _start;

    /// <param name="saved">The state to begin with.</param>
    /// <param name="order">The nodes to drain.</param>
    /// <param name="drain">The drain to start on each node.</param>
    /// <param name="longest">The time from the start of the last drain until the rehearsal ends, whether or not the drains have.</param>
    /// <param name="cancellation">Ends the rehearsal early.</param>
    public async Task<RehearsalReport> RunAsync(
        NamedSnapshot saved, DrainOrder order, DrainSpec drain, TimeSpan longest, CancellationToken cancellation)
    {
        var mode = saved.Parts.Find<ClusterMode>()! with { Simulation = SimulationMode.Auto, Acl = false, UseJobTimes = true };
        await replacer.RestoreAsync(saved with { Parts = saved.Parts.With(mode) });
        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        var work = new DisplacedWork(store.Current, order.Nodes);
        history.TakeBaseline(Observe);
        if (order.IsTogether)
        {
            await StartDrainsAsync(order.Nodes, drain, cancellation);
        }
        else
        {
            await StartDrainsInTurnAsync(order.Nodes, drain, cancellation);
        }

        var end = driver.Clock.GetUtcNow() + longest;
        await AdvanceUntilAsync(state => work.AreSelectedDrainsOver(state, end), end, cancellation);
        var duration = Elapsed;
        await AdvanceUntilAsync(state => work.AreAllDrainsOver(state, end), end, cancellation);
        return Report(work, duration);
    }

    private async Task StartDrainsInTurnAsync(IReadOnlyList<Node> nodes, DrainSpec drain, CancellationToken cancellation)
    {
        // Otherwise, work would move to a node whose drain is yet to come.
        using (await gate.EnterAsync(cancellation))
        {
            foreach (var node in nodes)
            {
                await writes.SetEligibilityAsync(node.ID, NodeEligibility.Ineligible);
            }
        }

        await StartDrainsAsync([nodes[0]], drain, cancellation);
        foreach (var node in nodes.Skip(1))
        {
            await driver.AdvanceAsync(BetweenDrains, cancellation);
            await StartDrainsAsync([node], drain, cancellation);
        }
    }

    private async Task StartDrainsAsync(IReadOnlyList<Node> nodes, DrainSpec drain, CancellationToken cancellation)
    {
        // A step of the simulation between two of these writes would make the result depend on the speed of the machine.
        using (await gate.EnterAsync(cancellation))
        {
            foreach (var node in nodes)
            {
                await writes.DrainAsync(node.ID, new DrainChange(drain, MarkEligible: false, Meta: null, AccessorId: ""));
            }
        }

        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
    }

    private async Task AdvanceUntilAsync(Predicate<Snapshot> isOver, DateTimeOffset end, CancellationToken cancellation)
    {
        while (driver.Clock.GetUtcNow() < end && !isOver(store.Current))
        {
            var next = driver.Clock.NextDue is { } due && due < end ? due : end;
            if (!(await driver.AdvanceAsync(next - driver.Clock.GetUtcNow(), cancellation)).Succeeded(out _, out _))
            {
                // The clock cannot go that far, or the server is stopping.
                return;
            }
        }
    }

    // All groups are recorded, because an eviction can bring any of them into the report.
    private void Observe(GroupHistory group, DateTimeOffset time)
    {
        var (key, running) = (group.Key, group.Course.Running);
        _mostServing[key] = Math.Max(_mostServing.GetValueOrDefault(key), group.Running);
        if (_running.GetValueOrDefault(key, -1) != running)
        {
            _running[key] = running;
            _timeline.Add(new RehearsalStep(DurationText.Of(time - _start), key.Namespace, key.JobID, key.TaskGroup, running));
        }
    }

    private RehearsalReport Report(DisplacedWork work, TimeSpan duration)
    {
        var state = store.Current;
        var groups = work.GroupsIn(state);
        var jobs =
            from view in history.Read().Groups
            let key = new GroupKey(view.Namespace, view.JobID, view.TaskGroup)
            where groups.Contains(key)
            select new GroupVerdict(work, state, key).AddTo(RehearsalJob.Of(view, state), _mostServing[key]);
        var open = DrainView.AllOf(state);
        return new RehearsalReport(
            work.SelectedNodes.Count,
            Finished: !open.Any(drain => work.SelectedNodes.Contains(drain.ID)),
            DurationText.Of(duration),
            [.. jobs.OrderByDescending(job => job.Lost > 0).ThenBy(job => job.Judged)],
            _timeline.FindAll(step => groups.Contains(new GroupKey(step.Namespace, step.JobID, step.TaskGroup))),
            [.. open.OrderByDescending(drain => work.SelectedNodes.Contains(drain.ID))]);
    }
}
