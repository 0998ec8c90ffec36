using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Simulation;

/// <summary>
/// A queue with at most one entry for each key, sorted by priority and then by the order in which the entries were set. The lowest priority
/// comes first. Most queues use the due time as the priority. An entry stays until it is removed, so that a step that fails is repeated.
/// This type is not thread-safe.
/// </summary>
internal sealed class KeyedPriorityQueue<TKey, TPriority>
    where TKey : notnull
    where TPriority : struct, IComparable<TPriority>
{
    private readonly Dictionary<TKey, Entry> _entries = [];
    private readonly SortedSet<Entry> _order = new(Comparer<Entry>.Create(Compare));
    private long _sequence;

    public int Count => _entries.Count;

    /// <summary>Gets the priority of the first entry, or null if the queue is empty.</summary>
    public TPriority? Next => _order.Min?.Priority;

    /// <summary>Gets the priority of a key's entry, or null if there is none.</summary>
    public TPriority? Find(TKey key) => _entries.TryGetValue(key, out var entry) ? entry.Priority : null;

    /// <summary>Adds an entry, or moves it if its priority has changed.</summary>
    public void Set(TKey key, TPriority priority)
    {
        if (_entries.TryGetValue(key, out var old))
        {
            if (old.Priority.CompareTo(priority) == 0)
            {
                return;
            }

            _order.Remove(old);
        }

        var entry = new Entry(key, priority, _sequence++);
        _entries[key] = entry;
        _order.Add(entry);
    }

    public bool Remove(TKey key) => _entries.Remove(key, out var entry) && _order.Remove(entry);

    public void Clear()
    {
        _entries.Clear();
        _order.Clear();
    }

    public bool TryPeek([MaybeNullWhen(false)] out TKey key)
    {
        var first = _order.Min;
        key = first is null ? default : first.Key;
        return first is not null;
    }

    /// <summary>
    /// Gets the first key if its priority is not above the limit. In a queue sorted by time, this is the first entry that is due.
    /// </summary>
    public bool TryPeek(TPriority limit, [MaybeNullWhen(false)] out TKey key) =>
        TryPeek(out key) && _order.Min!.Priority.CompareTo(limit) <= 0;

    private static int Compare(Entry left, Entry right)
    {
        var order = left.Priority.CompareTo(right.Priority);
        return order != 0 ? order : left.Sequence.CompareTo(right.Sequence);
    }

    private sealed record Entry(TKey Key, TPriority Priority, long Sequence);
}
