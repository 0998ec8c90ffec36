using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>Why allocations of one task group are missing, and the worst times in which it was below its count.</summary>
internal sealed class GroupShortages(GroupKey key)
{
    private const int MaxCauses = 20;

    private readonly List<(string Name, IReadOnlyList<HistoryChange> Causes)> _missing = [];
    private WorstShortages _ended = WorstShortages.None;
    private ShortPeriod? _open;

    /// <summary>Gets the changes of nodes that have stopped the allocations which have no running replacement.</summary>
    public IReadOnlyList<HistoryChange> Causes => Merge(_missing.SelectMany(alloc => alloc.Causes));

    /// <summary>Gets or sets the node on which the present write has placed an allocation.</summary>
    public string? PlacedOn { get; set; }

    public void Lose(Allocation alloc, IReadOnlyList<HistoryChange> causes)
    {
        if (causes.Count == 0)
        {
            return;
        }

        if (_missing.Count == MaxCauses)
        {
            _missing.RemoveAt(0);
        }

        _missing.Add((alloc.Name, causes));
    }

    /// <summary>Follows an allocation that begins to run. A replacement has the name of the allocation before it.</summary>
    public void Gain(Allocation alloc)
    {
        if (_missing.FindIndex(missing => missing.Name == alloc.Name) is >= 0 and var place)
        {
            _missing.RemoveAt(place);
        }
    }

    /// <summary>Follows a write after which the group is below its count.</summary>
    /// <param name="scaling">How the write has raised the count, or null.</param>
    /// <param name="before">The state before the write, which still has the evaluation that was blocked.</param>
    public void Continue(ulong index, DateTimeOffset time, int running, int count, Scaling? scaling, Snapshot before)
    {
        if (_open is { Unplaced: null } && PlacedOn is not null && UnplacedIn(before) is { } reason)
        {
            var node = before.Nodes.Find(UuidKey.Of(PlacedOn))?.Record;
            _open = _open with { Unplaced = reason, JoinedNode = node?.CreateIndex > _open.Index ? node.Name : null };
        }

        _open ??= new ShortPeriod(index, time, running, count);
        if (running < _open.Lowest)
        {
            _open = _open with { Lowest = running, Count = count };
        }

        if (count != _open.LastCount)
        {
            _open = _open with { LastCount = count };
        }

        if (scaling is not null && _open.Scaling is null)
        {
            _open = _open with { Scaling = scaling };
        }

        if (_missing.Count > 0 && _open.Causes.Count < MaxCauses)
        {
            _open = _open with { Causes = Merge(_open.Causes.Concat(Causes)) };
        }

        PlacedOn = null;
    }

    /// <summary>Follows a write after which the group has its count.</summary>
    public void End(DateTimeOffset time, int count, Snapshot before)
    {
        // A blocked evaluation explains the shortage only if a lower count ends it. Otherwise, it can be for a canary.
        if (count < _open?.Count)
        {
            _open = WithReasonIn(before, _open);
        }

        Close(time);
    }

    /// <summary>Ends the present shortage, because another state takes the place of the one in which it is open.</summary>
    public void CutOff(DateTimeOffset time, Snapshot previous)
    {
        if (_open is not null)
        {
            _open = WithReasonIn(previous, _open);
        }

        Close(time);
    }

    public void ForgetMissing() => _missing.Clear();

    /// <summary>Gets the worst shortages. The present one counts with its length so far.</summary>
    public WorstShortages Worst(DateTimeOffset now, Snapshot state) =>
        _open is null ? _ended : _ended.With(WithReasonIn(state, _open).Until(now));

    private static List<HistoryChange> Merge(IEnumerable<HistoryChange> causes) =>
        [.. causes.Distinct().OrderBy(change => change.Index).Take(MaxCauses)];

    private void Close(DateTimeOffset time)
    {
        if (_open is not null)
        {
            _ended = _ended.With(_open.Until(time));
        }

        _open = null;
        PlacedOn = null;
    }

    private ShortPeriod WithReasonIn(Snapshot state, ShortPeriod period) => period with { Unplaced = period.Unplaced ?? UnplacedIn(state) };

    private string? UnplacedIn(Snapshot state) => JobWaits.FailureOf(state, new JobKey(key.Namespace, key.JobID), key.TaskGroup) is { } why
        ? PlacementFailure.Describe(why)
        : null;
}
