namespace NomadNodes.Testing.Control;

/// <summary>
/// Keeps the changes of the clock apart from the service. A change can wake the service before the fixture knows the new time, so the
/// service waits for the end of the change before it reads the time, sets a timer or takes a hold. This type is thread-safe.
/// </summary>
/// <param name="patience">The longest wait for a change, which ends only if the server responds.</param>
internal sealed class ClockGate(TimeSpan patience)
{
    private readonly Lock _lock = new();
    private readonly List<ClockHold> _holds = [];
    private volatile Task _change = Task.CompletedTask;
    private volatile int _releases;
    private volatile bool _wasHeld;

    public bool IsChanging => !_change.IsCompleted;

    public bool WasHeld => _wasHeld;

    /// <summary>Gets the number of holds that have ended.</summary>
    public int Releases => _releases;

    /// <summary>Gets the places in the source code that hold the clock.</summary>
    public IReadOnlyList<string> Holders
    {
        get
        {
            lock (_lock)
            {
                return [.. _holds.Select(hold => hold.Place).Distinct()];
            }
        }
    }

    public IDisposable Hold(string place) => BetweenChanges(() =>
    {
        _wasHeld = true;
        _holds.Add(new ClockHold(this, place));
        return _holds[^1];
    });

    /// <summary>Runs a short function while no change is in progress.</summary>
    public T BetweenChanges<T>(Func<T> function)
    {
        var isOverdue = false;
        while (true)
        {
            Task change;
            lock (_lock)
            {
                change = _change;
                if (change.IsCompleted || isOverdue)
                {
                    return function();
                }
            }

            isOverdue = !change.Wait(TimeSpan.FromMilliseconds(Math.Min(patience.TotalMilliseconds, int.MaxValue)));
        }
    }

    /// <summary>Runs a change after the earlier ones. Returns false if a hold has prevented it.</summary>
    public async Task<bool> TryChangeAsync(Func<Task> change, bool obeysHolds)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task earlier;
        lock (_lock)
        {
            if (obeysHolds && _holds.Count > 0)
            {
                return false;
            }

            (earlier, _change) = (_change, done.Task);
        }

        // The service may block the threads of the test's synchronization context until the change has ended.
        await Task.Run(async () =>
        {
            try
            {
                await earlier;
                await change();
            }
            finally
            {
                done.SetResult();
            }
        });
        return true;
    }

    private sealed class ClockHold(ClockGate gate, string place) : IDisposable
    {
        public string Place => place;

        public void Dispose()
        {
            lock (gate._lock)
            {
                gate._releases += gate._holds.Remove(this) ? 1 : 0;
            }
        }
    }
}
