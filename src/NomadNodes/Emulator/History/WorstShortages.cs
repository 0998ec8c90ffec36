using NomadNodes.Emulator.Binding;

namespace NomadNodes.Emulator.History;

/// <summary>The shortages that the history keeps of a task group.</summary>
/// <param name="Longest">The longest ones that took any time, longest first.</param>
/// <param name="Deepest">The one with the fewest allocations, because an outage can be shorter than the dips of a drain.</param>
internal sealed record WorstShortages(IReadOnlyList<ShortPeriod> Longest, ShortPeriod? Deepest)
{
    private const int MaxLongest = 3;

    public static WorstShortages None { get; } = new([], Deepest: null);

    /// <summary>Gets the number of shortages that were dropped for worse ones.</summary>
    public int Dropped { get; private init; }

    private IEnumerable<ShortPeriod> All => Deepest is null ? Longest : Longest.Union([Deepest]);

    public WorstShortages With(ShortPeriod period)
    {
        // The sorts are stable, so the newest wins a tie.
        List<ShortPeriod> all = [period, .. All];
        var longest = all.Where(one => one.Length > TimeSpan.Zero).OrderByDescending(one => one.Length).Take(MaxLongest);
        var deepest = all.OrderBy(one => one.Lowest).ThenByDescending(one => one.Length).First();
        var kept = new WorstShortages([.. longest], deepest);
        return kept with { Dropped = Dropped + all.Count - kept.All.Count() };
    }

    public IReadOnlyList<Shortage> ToView() => [.. All.Select(period => period.ToView())];
}

/// <summary>What the history knows of a <see cref="Shortage"/>.</summary>
internal sealed record ShortPeriod(ulong Index, DateTimeOffset Start, int Lowest, int Count)
{
    public TimeSpan Length { get; init; }

    public int LastCount { get; init; } = Count;

    public IReadOnlyList<HistoryChange> Causes { get; init; } = [];

    /// <summary>Gets why the scheduler found no node, or null if it did.</summary>
    public string? Unplaced { get; init; }

    /// <summary>Gets the name of the new node that ended the wait for room, or null.</summary>
    public string? JoinedNode { get; init; }

    public Scaling? Scaling { get; init; }

    // A restore can set a manual clock back.
    public ShortPeriod Until(DateTimeOffset end) => this with { Length = end > Start ? end - Start : TimeSpan.Zero };

    public Shortage ToView() => new(Index, Start, Lowest, Count, LastCount, DurationText.Of(Length), Causes, Scaling, Unplaced);
}

/// <summary>A time in which a group ran fewer allocations than its count.</summary>
/// <param name="Index">The index of the write with which it began.</param>
/// <param name="Lowest">The fewest allocations that ran in it.</param>
/// <param name="Count">The group's count at that moment.</param>
/// <param name="LastCount">The group's count at present, or just before the shortage ended.</param>
/// <param name="Scaling">The first rise of the group's count in it, or null.</param>
/// <param name="Unplaced">Why the scheduler found no node, or null if it did.</param>
internal sealed record Shortage(
    ulong Index,
    DateTimeOffset Start,
    int Lowest,
    int Count,
    int LastCount,
    string Duration,
    IReadOnlyList<HistoryChange> Causes,
    Scaling? Scaling,
    string? Unplaced);

/// <summary>A rise of the count of a service's group.</summary>
/// <param name="From">The count before it. That of a stopped job is 0.</param>
/// <param name="To">The count after it.</param>
internal sealed record Scaling(int From, int To);
