using NomadNodes.Emulator.Binding;
using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>Why allocations of one task group are missing, and the worst times in which it was below its count.</summary>
internal sealed class GroupShortages(GroupKey key)
{
    public const int MaxLongest = 3;
    private const int MaxCauses = 20;

    private readonly List<(string Name, IReadOnlyList<HistoryChange> Causes)> _missing = [];
    private List<Shortage> _ended = [];
    private Shortage? _open;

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
    /// <param name="before">The state before the write, which still has the evaluation that was blocked.</param>
    public void Continue(ulong index, DateTimeOffset time, int running, int count, Snapshot before)
    {
        if (_open is { Unplaced: null } && PlacedOn is not null && UnplacedIn(before) is { } reason)
        {
            var node = before.Nodes.Find(UuidKey.Of(PlacedOn))?.Record;
            _open = _open with { Unplaced = reason, JoinedNode = node?.CreateIndex > _open.Index ? node.Name : null };
        }

        _open ??= new Shortage(index, time, running, count);
        _open = running < _open.Lowest ? _open with { Lowest = running, Count = count } : _open;
        if (_missing.Count > 0 && _open.Causes.Count < MaxCauses)
        {
            _open = _open with { Causes = Merge(_open.Causes.Concat(Causes)) };
        }

        PlacedOn = null;
    }

    /// <summary>Ends the present shortage, if there is one.</summary>
    /// <remarks>A blocked evaluation explains the shortage only if a lower count ends it. Otherwise, it can be for a canary.</remarks>
    public void End(DateTimeOffset time, int count, Snapshot before) =>
        (_ended, _open, PlacedOn) = (_open is null ? _ended : Worst(time, count < _open.Count ? before : null), null, null);

    public void ForgetMissing() => _missing.Clear();

    /// <summary>Gets the longest shortages, and the deepest one, because an outage can be shorter than the dips of a drain.</summary>
    /// <param name="state">The last state of the present shortage, which says why allocations have no node, or null.</param>
    public List<Shortage> Worst(DateTimeOffset now, Snapshot? state)
    {
        var length = now > _open?.Start ? now - _open.Start : TimeSpan.Zero;
        var unplaced = _open?.Unplaced ?? (_open is null || state is null ? null : UnplacedIn(state));
        var all = _open is null ? _ended : [.. _ended, _open with { Length = length, Unplaced = unplaced }];
        var longest = all.Where(one => one.Length > TimeSpan.Zero).OrderByDescending(one => one.Length).Take(MaxLongest);
        return [.. longest.Union(all.OrderBy(one => one.Lowest).ThenByDescending(one => one.Length).Take(1))];
    }

    private static List<HistoryChange> Merge(IEnumerable<HistoryChange> causes) =>
        [.. causes.Distinct().OrderBy(change => change.Index).Take(MaxCauses)];

    private string? UnplacedIn(Snapshot state) => JobWaits.FailureOf(state, new JobKey(key.Namespace, key.JobID), key.TaskGroup) is { } why
        ? PlacementFailure.Describe(why)
        : null;
}

/// <summary>A time in which a group ran fewer allocations than its count.</summary>
/// <param name="Index">The index of the write with which it began.</param>
/// <param name="Lowest">The fewest allocations that ran in it.</param>
/// <param name="Count">The group's count at that moment.</param>
internal sealed record Shortage(ulong Index, DateTimeOffset Start, int Lowest, int Count)
{
    public string Duration => DurationText.Of(Length);

    public IReadOnlyList<HistoryChange> Causes { get; init; } = [];

    /// <summary>Why the scheduler found no node, or null if it did.</summary>
    public string? Unplaced { get; init; }

    /// <summary>Gets the name of the new node that ended the wait for room, or null.</summary>
    internal string? JoinedNode { get; init; }

    internal TimeSpan Length { get; init; }
}
