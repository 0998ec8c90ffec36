using System.Runtime.CompilerServices;

namespace NomadNodes.State;

/// <summary>
/// The watches of all readers. A reader first registers its watches and then reads the snapshot. The writer first publishes the snapshot
/// and then signals the watches. So a change is either in the snapshot that the reader reads, or wakes it. A signal removes a watch, and
/// <see cref="Rearm"/> adds it again.
/// </summary>
internal sealed class WatchRegistry
{
    private static readonly int Tables = Enum.GetValues<StateTable>().Length;

    private readonly WatchIndex[] _indexes;
    private volatile int _epoch;
    private volatile bool _stopped;

    public WatchRegistry()
    {
        _indexes = new WatchIndex[Tables * Enum.GetValues<WatchSpace>().Length];
        for (var i = 0; i < _indexes.Length; i++)
        {
            _indexes[i] = new WatchIndex();
        }
    }

    /// <summary>Gets whether readers of earlier changes still have to be woken.</summary>
    public bool IsWaking => Array.Exists(_indexes, static index => index.IsWaking);

    /// <summary>Creates a waiter, which must be removed with <see cref="Unregister"/>.</summary>
    public Waiter CreateWaiter() => new(_epoch);

    /// <summary>Replaces the watches of a waiter. The state must be read afterwards.</summary>
    /// <exception cref="ArgumentException">There is no key, so nothing could wake the waiter.</exception>
    public void Register(Waiter waiter, in WatchSet keys)
    {
        if (keys.Count == 0)
        {
            throw new ArgumentException("A waiter watches at least one key.", nameof(keys));
        }

        Unregister(waiter);
        waiter.ForgetSignal();
        for (var i = keys.Count - 1; i >= 0; i--)
        {
            waiter.Links = new WatchLink(waiter, keys[i], waiter.Links);
        }

        Rearm(waiter);
    }

    /// <summary>Adds the same watches again after a wake-up. The state must be read afterwards.</summary>
    public void Rearm(Waiter waiter)
    {
        for (var link = waiter.Links; link is not null; link = link.Sibling)
        {
            IndexOf(link.Key.Table, link.Key.Space).Add(link);
        }

        // A stop or release first sets its flag and then looks for waiters, so one of both sides sees the other.
        if (_stopped)
        {
            waiter.Complete(WaitOutcome.Stopped);
        }

        if (waiter.Epoch != _epoch)
        {
            waiter.Epoch = _epoch;
            waiter.Complete(WaitOutcome.Released);
        }
    }

    public void Unregister(Waiter waiter)
    {
        for (var link = waiter.Links; link is not null; link = link.Sibling)
        {
            IndexOf(link.Key.Table, link.Key.Space).Remove(link);
        }

        waiter.Links = null;
    }

    /// <summary>Returns true if the waiter has exactly these watches in this order.</summary>
    public static bool Watches(Waiter waiter, in WatchSet keys)
    {
        var link = waiter.Links;
        for (var i = 0; i < keys.Count; i++, link = link.Sibling)
        {
            if (link is null || link.Key != keys[i])
            {
                return false;
            }
        }

        return link is null;
    }

    /// <summary>
    /// Wakes the readers that watch a changed table, key or prefix. The writer calls this method after the new snapshot is visible.
    /// </summary>
    public void Signal(ReadOnlySpan<StateChange> changes)
    {
        foreach (ref readonly var change in changes)
        {
            var index = IndexOf(change.Table, change.Space);
            WatchLink? woken = null;
            index.Take(change, ref woken);
            if (woken is not null)
            {
                WakeUp.Start(index, woken, WaitOutcome.Signalled);
            }
        }
    }

    /// <summary>Makes all readers read again, because a snapshot was restored.</summary>
    public void SignalAll() => CompleteAll(WaitOutcome.Signalled);

    /// <summary>Makes all readers read again and return the result, whatever its index is, because the state was reset.</summary>
    public void ReleaseAll()
    {
        Interlocked.Increment(ref _epoch);
        CompleteAll(WaitOutcome.Released);
    }

    /// <summary>Ends the waits of all readers and prevents new ones.</summary>
    public void Stop()
    {
        _stopped = true;
        CompleteAll(WaitOutcome.Stopped);
    }

    private void CompleteAll(WaitOutcome outcome)
    {
        foreach (var index in _indexes)
        {
            WatchLink? woken = null;
            index.TakeAll(ref woken);
            if (woken is not null)
            {
                WakeUp.Start(index, woken, outcome);
            }
        }
    }

    internal WatchIndex IndexOf(StateTable table, WatchSpace space) => _indexes[((int)space * Tables) + (int)table];
}

/// <summary>The key of a watch. Texts are compared ordinally.</summary>
internal readonly record struct WatchKey
{
    private WatchKey(StateTable table, WatchSpace space, WatchKind kind, string text)
    {
        Text = text;
        Table = table;
        Space = space;
        Kind = kind;
    }

    /// <summary>Gets the key or prefix. It is empty for a whole table.</summary>
    public string Text { get; }

    public StateTable Table { get; }

    public WatchSpace Space { get; }

    public WatchKind Kind { get; }

    /// <summary>Creates a key that every change of the table wakes.</summary>
    public static WatchKey Whole(StateTable table) => new(table, WatchSpace.Key, WatchKind.Table, "");

    public static WatchKey Exact(StateTable table, string key, WatchSpace space = WatchSpace.Key) =>
        new(table, space, WatchKind.Exact, key);

    /// <summary>Creates a key that changes of all keys with the prefix wake. An empty prefix stands for all keys.</summary>
    public static WatchKey Prefix(StateTable table, string prefix, WatchSpace space = WatchSpace.Key) =>
        new(table, space, WatchKind.Prefix, prefix);
}

internal enum WatchKind : byte
{
    Table,
    Exact,
    Prefix,
}

/// <summary>The key spaces of a table, in which watched keys can be.</summary>
internal enum WatchSpace : byte
{
    /// <summary>
    /// The keys of the table itself: 32 lower-case hexadecimal digits without hyphens for a UUID, the text of <see cref="JobKey"/> for a
    /// job, and otherwise the name.
    /// </summary>
    Key,

    /// <summary>The ID of a row's node in lower case. Readers watch prefixes of it.</summary>
    Node,

    /// <summary>The name of a row's node pool.</summary>
    Pool,

    /// <summary>The job of a row, as the text of <see cref="JobKey"/>.</summary>
    Job,

    /// <summary>The namespace and name of the service that a row is an instance of, as <see cref="JobKey"/> spells them.</summary>
    Service,

    /// <summary>The evaluation of a row, as 32 hexadecimal digits.</summary>
    Eval,
}

/// <summary>The keys that a query watches, in the order in which they were added. They are on the stack.</summary>
internal struct WatchSet
{
    public const int MaxKeys = 4;

    private Slots _keys;

    public int Count { get; private set; }

    public readonly WatchKey this[int index] => _keys[index];

    /// <summary>Adds a key.</summary>
    /// <exception cref="InvalidOperationException">There are already <see cref="MaxKeys"/> keys.</exception>
    public void Add(WatchKey key)
    {
        if (Count == MaxKeys)
        {
            throw new InvalidOperationException($"A query watches at most {MaxKeys} keys.");
        }

        _keys[Count++] = key;
    }

    [InlineArray(MaxKeys)]
    private struct Slots
    {
        private WatchKey _first;
    }
}

/// <summary>
/// A change that a write made. If readers can also watch a row by its node, node pool or job, there is a separate change for each of these
/// key spaces, and two if the value has changed.
/// </summary>
/// <param name="Table">The table whose index has changed.</param>
/// <param name="Key">
/// The key in the form of its key space. It is null if only the index of the table has changed, which wakes only watches on the whole
/// table.
/// </param>
/// <param name="Space">The key space. Changes in <see cref="WatchSpace.Key"/> wake the watches on the whole table.</param>
internal readonly record struct StateChange(StateTable Table, string? Key, WatchSpace Space = WatchSpace.Key);

/// <summary>A member of records that readers can watch besides the key.</summary>
internal readonly record struct WatchedMember<T>(WatchSpace Space, Func<T, string> TextOf)
    where T : class;
