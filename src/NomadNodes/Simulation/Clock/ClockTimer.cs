namespace NomadNodes.Simulation;

/// <summary>A timer of the simulated clock. It has at most one entry in the clock's queue.</summary>
internal sealed class ClockTimer(Func<TimeSpan, Action, DueEntry> schedule, TimerCallback callback, object? state) : ITimer
{
    private readonly Lock _lock = new();
    private DueEntry? _entry;
    private TimeSpan _period;
    private bool _isDisposed;

    public bool Change(TimeSpan dueTime, TimeSpan period)
    {
        lock (_lock)
        {
            if (_isDisposed)
            {
                return false;
            }

            _entry?.Dispose();
            _period = period;
            _entry = dueTime == Timeout.InfiniteTimeSpan ? null : schedule(dueTime, OnDue);
            return true;
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _entry?.Dispose();
            _entry = null;
        }
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    private void OnDue()
    {
        lock (_lock)
        {
            if (_isDisposed)
            {
                return;
            }

            _entry = _period > TimeSpan.Zero ? schedule(_period, OnDue) : null;
        }

        callback(state);
    }
}
