using System.Collections.Concurrent;

namespace NomadNodes.Emulator;

/// <summary>
/// Warnings with their counts, one for each kind and subject. It is plain data, so it can outlive its cluster. A repeated mistake takes no
/// lock. This type is thread-safe.
/// </summary>
internal sealed class WarningList
{
    /// <summary>The limit prevents clients from filling the memory with random names.</summary>
    public const int MaxOfKind = 10;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<(string Kind, string Subject), Entry> _bySubject = new();
    private readonly List<Entry> _inOrder = [];
    private long _dropped;

    /// <summary>Gets the number of mistakes that were not listed, because their kind had too many subjects.</summary>
    public long Dropped => Volatile.Read(ref _dropped);

    /// <summary>Gets the warnings, oldest first.</summary>
    public IReadOnlyList<Warning> Read()
    {
        lock (_lock)
        {
            return [.. _inOrder.Select(entry => entry.Read())];
        }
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

            _inOrder.Add(_bySubject[(warning.Kind, subject)] = new Entry(warning));
            return others == 0;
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
