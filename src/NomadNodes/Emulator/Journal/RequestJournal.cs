using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Journal;

/// <summary>
/// Stores the latest requests of a cluster, each as soon as it arrives. The cost of a request is one entry, one copy of its headers, two
/// short locks and the summary of a dropped one. All other work happens when the journal is read. This type is thread-safe.
/// </summary>
/// <param name="capacity">The maximum number of requests, or 0 to disable the journal.</param>
/// <param name="time">The real time.</param>
internal sealed class RequestJournal(int capacity, TimeProvider time) : IStatefulService
{
    // Longer request targets are truncated. They are not useful, and can have a length of a megabyte.
    public const int LongestTarget = 8 * 1024;

    // With a limited size, the journal still keeps this many requests, and has room for their longest bodies.
    private const int FewestEntries = 1000;
    private const long MaxSize = FewestEntries * JournalBody.Limit;

    private readonly Lock _lock = new();
    private readonly JournalEntry?[] _ring = new JournalEntry?[capacity];
    private TaskCompletionSource? _change;
    private long _first = 1;
    private long _last;
    private long _size;
    private DroppedRequests _dropped = new();
    private bool _isEnded;

    public int Capacity => capacity;

    /// <summary>Gets whether large requests make the journal drop entries before it has reached its capacity.</summary>
    public bool LimitsSize { get; init; }

    /// <summary>Gets what removes secrets from the texts of errors.</summary>
    public UrlSecrets Secrets { get; init; } = UrlSecrets.None;

    /// <summary>Gets whether a reader has waited since the last change.</summary>
    public bool HasWaiters => Volatile.Read(ref _change) is not null;

    /// <summary>Returns an entry that readers see after <see cref="JournalEntry.Publish"/>. The journal must be enabled.</summary>
    /// <param name="context">The request, which has just arrived.</param>
    /// <param name="target">The raw request target.</param>
    /// <param name="token">The accessor ID of the token, or an empty string.</param>
    /// <param name="fault">The name of the fault rule that applies, or null.</param>
    /// <param name="clusterTime">The time on the cluster's clock.</param>
    /// <param name="route">The route of the target.</param>
    public JournalEntry CreateEntry(
        HttpContext context, string target, string token, string? fault = null, DateTimeOffset clusterTime = default, string route = "")
    {
        var shown = SecretQuery.Redact(target.Length > LongestTarget ? target[..LongestTarget] : target);
        var request = new ArrivedRequest(
            time.GetTimestamp(), context.Request.Method, shown, RequestHeaders.Copy(context.Request.Headers, token), token)
        {
            Route = route,
        };
        var entry = new JournalEntry(this, request, context.Response) { Fault = fault, ClusterTime = clusterTime, Size = request.Size };
        context.Response.OnStarting(
            static entry =>
            {
                ((JournalEntry)entry).Respond();
                return Task.CompletedTask;
            },
            entry);
        return entry;
    }

    public void Add(JournalEntry entry)
    {
        lock (_lock)
        {
            entry.Sequence = ++_last;
            if (_last - _first >= capacity)
            {
                DropOldest();
            }

            _ring[_last % capacity] = entry;
            _size += entry.Size;
            DropWhileTooLarge();
        }

        NotifyWaiters();
    }

    /// <summary>Gets the matching entries, oldest first.</summary>
    public JournalPage Read(JournalQuery query)
    {
        var (entries, page) = Copy();
        return page with { Entries = [.. entries.Where(query.Matches)] };
    }

    /// <summary>Describes dropped requests that may match, or returns null if none can.</summary>
    public string? FindDropped(JournalQuery query)
    {
        lock (_lock)
        {
            return _dropped.FindPossible(query);
        }
    }

    /// <summary>
    /// Waits until enough entries match, the timeout has passed or the server is stopping. The entries are compared again only after a
    /// change.
    /// </summary>
    /// <exception cref="OperationCanceledException">The client has closed the connection.</exception>
    public async Task<JournalPage> WaitAsync(JournalQuery query, int count, TimeSpan timeout, CancellationToken gone)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            // The task must be created before the entries are read, so that no change in between is missed.
            var change = NextChange();
            var page = Read(query);
            var left = timeout - time.GetElapsedTime(started);
            if (page.Entries.Count >= count || page.IsEnded || left <= TimeSpan.Zero)
            {
                return page;
            }

            await change.WaitAsync(left, time, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            gone.ThrowIfCancellationRequested();
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        if (kind is not ReplacementKind.Restart)
        {
            return null;
        }

        var (entries, page) = Copy();
        Array.ForEach(entries, entry => entry.Abandon());
        return new SavedJournal(page with { Entries = entries }, _dropped);
    }

    /// <summary>The journal is evidence for the verdicts of a test, so only a reset clears it.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Clear();
        }
        else if (replacement.Saved.Find<SavedJournal>() is var (earlier, dropped))
        {
            lock (_lock)
            {
                (_first, _last, _dropped) = (earlier.First, earlier.Last, dropped);
                foreach (var entry in earlier.Entries)
                {
                    _ring[entry.Sequence % capacity] = entry;
                    _size += entry.Size;
                }
            }
        }
    }

    /// <summary>Removes all entries. The sequence numbers continue.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            Array.Clear(_ring);
            _first = _last + 1;
            _size = 0;
            _dropped = new DroppedRequests();
        }
    }

    /// <summary>Ends all waits and prevents new ones.</summary>
    public void End()
    {
        lock (_lock)
        {
            _isEnded = true;
        }

        NotifyWaiters();
    }

    /// <summary>Counts the body of an entry, which arrives after the entry was added.</summary>
    public void NoteBody(JournalEntry entry, int length)
    {
        var size = entry.Request.Size + length;
        lock (_lock)
        {
            if (entry.Sequence >= _first)
            {
                _size += size - entry.Size;
                entry.Size = size;
                DropWhileTooLarge();
            }
        }

        NotifyWaiters();
    }

    public DateTimeOffset TimeOf(ArrivedRequest request) => time.GetUtcNow() - ElapsedSince(request.Started);

    public TimeSpan ElapsedSince(long started) => time.GetElapsedTime(started);

    /// <summary>Wakes the waiting readers after a change.</summary>
    public void NotifyWaiters()
    {
        // With the barrier, either a new reader sees the change, or this method sees the reader. Without readers, nothing is written.
        Interlocked.MemoryBarrier();
        if (HasWaiters)
        {
            Interlocked.Exchange(ref _change, null)?.SetResult();
        }
    }

    private void DropWhileTooLarge()
    {
        while (LimitsSize && _size > MaxSize && _last - _first >= FewestEntries)
        {
            DropOldest();
            _dropped.IsDueToSize = true;
        }
    }

    private void DropOldest()
    {
        ref var oldest = ref _ring[_first++ % capacity];
        _dropped.Add(oldest!);
        _size -= oldest!.Size;
        oldest = null;
    }

    private Task NextChange()
    {
        // Continuations run on other threads, so that requests do not wait for readers.
        var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return (Interlocked.CompareExchange(ref _change, next, null) ?? next).Task;
    }

    private (JournalEntry[] Entries, JournalPage Page) Copy()
    {
        lock (_lock)
        {
            var entries = new JournalEntry[_last - _first + 1];
            for (var i = 0; i < entries.Length; i++)
            {
                entries[i] = _ring[(_first + i) % capacity]!;
            }

            return (entries, new JournalPage([], _first, _last, _dropped.Count, _isEnded) { HasDroppedForSize = _dropped.IsDueToSize });
        }
    }

    private sealed record SavedJournal(JournalPage Page, DroppedRequests Dropped);
}

/// <param name="Entries">The entries, oldest first.</param>
/// <param name="First">The sequence number of the oldest entry, or one more than Last if the journal is empty.</param>
/// <param name="Last">The sequence number of the latest request, even if it is no longer in the journal.</param>
/// <param name="Dropped">The number of entries that were removed because the journal was full.</param>
/// <param name="IsEnded">Whether the server is stopping.</param>
internal sealed record JournalPage(IReadOnlyList<JournalEntry> Entries, long First, long Last, long Dropped, bool IsEnded)
{
    /// <inheritdoc cref="DroppedRequests.IsDueToSize"/>
    public bool HasDroppedForSize { get; init; }
}
