using System.Collections.Concurrent;

namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// Warnings with their counts, one for each kind and subject. It is plain data, so it can outlive its cluster. A repeated mistake takes no
/// lock. This type is thread-safe.
/// </summary>
internal sealed class WarningList
{
    /// <summary>The limit prevents clients from filling the memory with random names.</summary>
    public const int MaxOfKind = 10;

    private const int MaxProvisional = 10_000;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<(string Kind, string Subject), Entry> _bySubject = new();
    private readonly List<Entry> _inOrder = [];
    private readonly List<(Warning First, ProvisionalHint Hint)> _provisional = [];
    private long _dropped;

    /// <summary>Gets the number of mistakes that were not listed, because their kind had too many subjects.</summary>
    public long Dropped =>
        Volatile.Read(ref _dropped) + Current().GroupBy(one => one.Kind).SelectMany(kind => kind.Skip(MaxOfKind)).Sum(one => one.Count);

    /// <summary>Gets the warnings, oldest first.</summary>
    public IReadOnlyList<Warning> Read()
    {
        List<Warning> listed = [];
        Dictionary<string, int> counts = [];
        foreach (var warning in Current())
        {
            counts[warning.Kind] = counts.GetValueOrDefault(warning.Kind) + 1;
            if (counts[warning.Kind] <= MaxOfKind)
            {
                listed.Add(warning);
            }
        }

        return listed;
    }

    /// <summary>Counts a mistake if it is already listed.</summary>
    public bool TryCount(string kind, string subject, int count)
    {
        var isListed = _bySubject.TryGetValue((kind, subject), out var entry);
        entry?.Add(count);
        return isListed;
    }

    /// <summary>Adds or counts a warning. Returns whether it is the first of its kind.</summary>
    public bool Add(string subject, Warning warning)
    {
        lock (_lock)
        {
            if (_bySubject.TryGetValue((warning.Kind, subject), out var listed))
            {
                listed.Add(warning.Count);
                return false;
            }

            var others = _inOrder.Count(entry => entry.Kind == warning.Kind);
            if (others == MaxOfKind)
            {
                Volatile.Write(ref _dropped, _dropped + warning.Count);
                return false;
            }

            _inOrder.Add(_bySubject[(warning.Kind, subject)] = new Entry(warning with { Subject = subject }));
            return others == 0;
        }
    }

    /// <summary>Lists a hint until it is withdrawn. More than ten of a kind are kept, because the first ones can be withdrawn.</summary>
    public void Add(ProvisionalHint hint, Warning first)
    {
        lock (_lock)
        {
            if (_provisional.Count == MaxProvisional)
            {
                _provisional.RemoveAll(one => one.Hint.IsWithdrawn);
            }

            if (_provisional.Count < MaxProvisional)
            {
                _provisional.Add((first with { Subject = first.Request?.Split('?')[0] ?? "" }, hint));
            }
        }
    }

    private List<Warning> Current()
    {
        lock (_lock)
        {
            _provisional.RemoveAll(one => one.Hint.IsWithdrawn);
            var all = _inOrder.Select(entry => entry.Read()).Concat(_provisional.Select(one => one.First with { Count = one.Hint.Count }));
            // The order of the entries is exact. That of the times is not, because a restore can set the clock back.
            return _provisional.Count == 0 ? [.. all] : [.. all.OrderBy(warning => warning.Time)];
        }
    }

    private sealed class Entry(Warning first)
    {
        private long _later;

        public string Kind => first.Kind;

        public void Add(long count) => Interlocked.Add(ref _later, count);

        public Warning Read() => first with { Count = first.Count + Volatile.Read(ref _later) };
    }
}

/// <summary>The warnings and the hints of a cluster or of a server.</summary>
internal sealed record WarningLists(WarningList Warnings, WarningList Hints)
{
    public static WarningLists Create() => new(new WarningList(), new WarningList());

    public WarningList Of(string kind) => HintKind.All.Contains(kind) ? Hints : Warnings;
}

/// <summary>A hint about something that a client has not done yet. It is withdrawn if the client does it. This is thread-safe.</summary>
internal sealed class ProvisionalHint(long count)
{
    private long _count = count;
    private volatile bool _isWithdrawn;

    public long Count => Volatile.Read(ref _count);

    public bool IsWithdrawn => _isWithdrawn;

    public void CountAgain() => Interlocked.Increment(ref _count);

    public void Withdraw() => _isWithdrawn = true;
}
