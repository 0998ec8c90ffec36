namespace NomadNodes.Testing.Control;

/// <summary>
/// The cluster's time for the service. It works from the last reading of the clock, which the fixture renews with each change that it
/// makes. Changes by others, such as the dashboard, are found by reading the clock regularly. This type is thread-safe.
/// </summary>
internal sealed class ClusterTimeProvider : TimeProvider
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    private readonly Lock _lock = new();
    private readonly ServerLink _link;
    private readonly ClockGate _gate;
    private readonly ServiceThreads _threads;
    private readonly ITimer _alarm;
    private ClockReading _reading;
    // The cluster's elapsed time begins again if its process does, but that of the service never goes back.
    private TimeSpan _offset;
    // A new reading of a running clock can be a little behind what the last one has led to.
    private (TimeSpan Elapsed, DateTimeOffset Date) _shown;

    public ClusterTimeProvider(ServerLink link, ClockGate gate, ServiceThreads threads, ClockReading reading)
    {
        (_link, _gate, _threads, _reading) = (link, gate, threads, reading);
        _alarm = System.CreateTimer(_ => FireDue(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        FireDue();
        _ = FollowAsync();
    }

    public ServiceTimers Timers { get; } = new();

    /// <summary>Gets the time until the first timer is due, or null if none is set.</summary>
    public TimeSpan? UntilNextTimer => Timers.Next - Read().Elapsed;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => ForService(() => Read().Elapsed.Ticks);

    public override DateTimeOffset GetUtcNow() => ForService(() => Read().Date);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        _threads.Mark();
        var context = ExecutionContext.Capture();
        var timer = new ServiceTimer(
            this, context is null ? () => callback(state) : () => ExecutionContext.Run(context, callback.Invoke, state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Lets the timers fire that are due, or only the first of them. Returns whether there are any.</summary>
    public bool FireDue(bool onlyFirst = false)
    {
        var isAnyDue = Timers.FireUntil(Read().Elapsed, onlyFirst);
        SetAlarm();
        return isAnyDue;
    }

    /// <summary>Reads the clock after a change. The timers do not fire yet.</summary>
    public async Task RenewAsync() => TryUse(await ClockReading.TakeForServiceAsync(_link));

    private T ForService<T>(Func<T> function)
    {
        _threads.Mark();
        return _gate.BetweenChanges(function);
    }

    private (TimeSpan Elapsed, DateTimeOffset Date) Read()
    {
        lock (_lock)
        {
            var age = _reading.Age;
            var (elapsed, date) = (_reading.Elapsed + _offset + age, _reading.Now + age);
            return _shown = (elapsed > _shown.Elapsed ? elapsed : _shown.Elapsed, date > _shown.Date ? date : _shown.Date);
        }
    }

    /// <returns>Whether time has passed since the last reading.</returns>
    private bool TryUse(ClockReading reading)
    {
        lock (_lock)
        {
            if (reading.Asked < _reading.Asked)
            {
                return false;
            }

            var (last, stands) = (_reading, reading.Speed == 0);
            if ((stands || reading.Elapsed < last.Elapsed) && reading.Elapsed + _offset < _shown.Elapsed)
            {
                _offset = _shown.Elapsed - reading.Elapsed;
            }

            _shown.Date = stands || reading.Now < last.Now ? reading.Now : _shown.Date;
            _reading = reading;
            return reading.Elapsed != last.Elapsed;
        }
    }

    private void SetAlarm()
    {
        lock (_lock)
        {
            if (_reading.Speed > 0 && UntilNextTimer is { } wait)
            {
                // Each reading sets the alarm again, so it need not reach far.
                var milliseconds = Math.Clamp(Math.Ceiling(wait.TotalMilliseconds / _reading.Speed), 1, 1000);
                _alarm.Change(TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);
            }
        }
    }

    private async Task FollowAsync()
    {
        using var alarm = _alarm;
        while (!_link.IsEnded)
        {
            await Task.Delay(ReadInterval);
            try
            {
                var reading = await ClockReading.TakeForServiceAsync(_link);
                if (!_gate.IsChanging && TryUse(reading))
                {
                    FireDue();
                }
            }
            catch (Exception error) when (error is NomadControlException or ObjectDisposedException)
            {
                // The server restarts or has ended. The last reading stays.
            }
        }
    }

    private sealed class ServiceTimer(ClusterTimeProvider provider, Action callback) : ITimer
    {
        private readonly Lock _lock = new();
        private readonly ServiceTimers.Entry _entry = new(callback);
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            Validate(dueTime, nameof(dueTime));
            Validate(period, nameof(period));
            return provider.ForService(() =>
            {
                lock (_lock)
                {
                    if (!_isDisposed)
                    {
                        provider.Timers.Set(_entry, dueTime < TimeSpan.Zero ? null : provider.Read().Elapsed + dueTime, period);
                        provider.SetAlarm();
                    }

                    return !_isDisposed;
                }
            });
        }

        public void Dispose()
        {
            lock (_lock)
            {
                _isDisposed = true;
                provider.Timers.Set(_entry, due: null, TimeSpan.Zero);
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private static void Validate(TimeSpan time, string name)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(time, Timeout.InfiniteTimeSpan, name);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(time, LongestDelay, name);
        }
    }
}
