namespace NomadNodes.State;

/// <summary>
/// Counts and awaits the readers that wait in a <see cref="BlockingQuery"/>, for the clock, the control API and the metrics. This type is
/// thread-safe.
/// </summary>
internal sealed class BlockedReaders(WatchRegistry watches)
{
    private static readonly TimeSpan CrowdPause = TimeSpan.FromMilliseconds(1);

    private readonly Lock _lock = new();
    private readonly HashSet<Waiter> _waiters = [];
    private TaskCompletionSource? _rested;

    /// <summary>Gets the number of waiting readers.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _waiters.Count;
            }
        }
    }

    /// <summary>Gets whether <see cref="WaitForReadersAsync"/> has begun to wait since the last reader did.</summary>
    public bool IsWaitingForReaders => Volatile.Read(ref _rested) is not null;

    /// <summary>
    /// Waits until a number of readers have seen every change that was written before the call, and wait for the next one. Returns the
    /// targets of their requests.
    /// </summary>
    /// <param name="matches">Selects readers by the target of their request.</param>
    /// <param name="count">The number of readers.</param>
    /// <param name="cancellation">Ends the wait. The result then has the readers that are there.</param>
    public async Task<IReadOnlyList<string>> WaitForReadersAsync(Func<string, bool> matches, int count, CancellationToken cancellation)
    {
        while (true)
        {
            // The task must be created before the readers are counted, so that none is missed.
            var rested = NextRested();
            var isWaking = watches.IsWaking;
            string[] targets =
            [
                .. Waiters()
                    .Where(static waiter => waiter is { IsResting: true, IsAbandoned: false, IsBehind: false })
                    .Select(static waiter => waiter.Target)
                    .OfType<string>()
                    .Where(matches),
            ];
            if ((targets.Length >= count && !isWaking) || cancellation.IsCancellationRequested)
            {
                return targets;
            }

            await (isWaking ? Task.Delay(CrowdPause, cancellation) : rested.WaitAsync(cancellation))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Waits until each reader that a write or a timer has woken has its result, or waits again.</summary>
    public async Task WaitForWokenReadersAsync(CancellationToken cancellation)
    {
        while (watches.IsWaking)
        {
            await Task.Delay(CrowdPause, cancellation);
        }

        List<Waiter> woken = [.. Waiters().Where(static waiter => !waiter.IsResting)];
        while (woken.Count > 0)
        {
            await Task.Delay(CrowdPause, cancellation);
            lock (_lock)
            {
                woken.RemoveAll(waiter => waiter.IsResting || !_waiters.Contains(waiter));
            }
        }
    }

    /// <summary>Counts the readers with a target and a client that have seen every change and wait for the next one.</summary>
    public int CountResting() => Waiters().Count(static waiter => waiter is { IsResting: true, Target: not null, IsAbandoned: false });

    /// <summary>Returns a task that completes when the next reader begins to wait.</summary>
    public Task NextRested()
    {
        var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return (Interlocked.CompareExchange(ref _rested, next, null) ?? next).Task;
    }

    public void Add(Waiter waiter)
    {
        lock (_lock)
        {
            _waiters.Add(waiter);
        }
    }

    public void Remove(Waiter waiter)
    {
        lock (_lock)
        {
            _waiters.Remove(waiter);
        }
    }

    // If no caller waits for readers, this is only one comparison.
    public void NotifyRested()
    {
        if (Volatile.Read(ref _rested) is not null)
        {
            Interlocked.Exchange(ref _rested, null)?.SetResult();
        }
    }

    private Waiter[] Waiters()
    {
        lock (_lock)
        {
            return [.. _waiters];
        }
    }
}
