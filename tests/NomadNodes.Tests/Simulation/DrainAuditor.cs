using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// Finds the drains of a history that stay open although nothing is left to move. Nomad does not notice the end of some allocations, so a
/// drain may stay open if one of them was the last one on its node.
/// </summary>
internal sealed class DrainAuditor : ISimulationComponent
{
    private readonly Dictionary<UuidKey, Drain> _drains = [];
    private readonly Dictionary<JobKey, DateTimeOffset> _lastMoves = [];
    private readonly List<(Snapshot Snapshot, IReadOnlyList<StateChange> Changes)> _commits = [];
    private Snapshot? _before;
    private DateTimeOffset _now;

    public string Name => "drain auditor";

    public void OnReplaced(Snapshot snapshot) => _before = snapshot;

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) => _commits.Add((snapshot, changes));

    // The clock of a history does not move between a commit and the next step.
    public ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        _now = context.Now;
        _commits.ForEach(commit => Record(commit.Snapshot, commit.Changes));
        _commits.Clear();
        return new(StepResult.Idle);
    }

    /// <summary>Gets the IDs of the nodes whose drain should have ended.</summary>
    public IEnumerable<UuidKey> OverdueDrains(Snapshot state) => _drains
        .Where(drain => drain.Value.LastChange + MoveBatch.Window < _now && !IsUnnoticed(drain.Value))
        .Select(drain => drain.Key)
        .Where(node => state.AllocsOnNode(node).All(alloc => alloc.IsClientTerminal || alloc.Job!.Type == JobType.System));

    private static JobKey JobOf(Allocation alloc) => new(alloc.Namespace, alloc.JobID);

    private void Record(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        foreach (var id in changes.IdsIn(StateTable.Nodes))
        {
            if (snapshot.Nodes.Find(id)?.Record.DrainStrategy is not { } strategy)
            {
                _drains.Remove(id);
            }
            else if (strategy != _before!.Nodes.Find(id)?.Record.DrainStrategy)
            {
                var watched = snapshot.AllocsOnNode(id).Where(alloc => !alloc.IsTerminal).Select(JobOf).ToHashSet();
                _drains[id] = new Drain(watched) { LastChange = _now };
            }
        }

        foreach (var id in changes.IdsIn(StateTable.Allocs))
        {
            if (_before!.Allocs.Find(id)?.Record is { } before)
            {
                Record(snapshot, before, snapshot.Allocs.Find(id)?.Record);
            }
        }

        _before = snapshot;
    }

    private void Record(Snapshot snapshot, Allocation before, Allocation? after)
    {
        var job = JobOf(before);
        if (after is { IsMigrating: true } && !before.IsMigrating)
        {
            _lastMoves[job] = _now;
        }

        if (before is { IsClientTerminal: false, Job.Type: not JobType.System }
            && after is null or { IsClientTerminal: true }
            && _drains.TryGetValue(UuidKey.Of(before.NodeID), out var drain))
        {
            drain.LastChange = _now;
            drain.IsLastEndUnwatched = after is null || before.Job.Type == JobType.Sysbatch || !drain.Watched.Contains(job);
            drain.StoppedJob = snapshot.Jobs.Find(job)?.Record.Stop == true ? job : null;
        }
    }

    private bool IsUnnoticed(Drain drain) =>
        drain.IsLastEndUnwatched || (drain.StoppedJob is { } job && _lastMoves.GetValueOrDefault(job) >= drain.LastChange);

    /// <param name="Watched">The jobs that had live allocations on the node when the drain began.</param>
    private sealed record Drain(HashSet<JobKey> Watched)
    {
        /// <summary>Gets or sets the time at which the drain began or the last allocation ended.</summary>
        public DateTimeOffset LastChange { get; set; }

        /// <summary>Gets or sets whether the last allocation was purged, of a sysbatch job, or stopped before the drain.</summary>
        public bool IsLastEndUnwatched { get; set; }

        /// <summary>Gets or sets the job of the last allocation if it was stopped. Its end is missed while a move is collected.</summary>
        public JobKey? StoppedJob { get; set; }
    }
}
