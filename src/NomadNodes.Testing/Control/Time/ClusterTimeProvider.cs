namespace NomadNodes.Testing.Control;

/// <summary>
/// The cluster's time for the service. It works from the last reading of the clock, so no call waits for the server. A change of the clock
/// can wake the service before the fixture has the response, so the fixture announces the new time here first. Changes by others, such as
/// the dashboard, are found by reading the clock regularly. This type is thread-safe.
/// </summary>
internal sealed class ClusterTimeProvider : TimeProvider
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    private readonly Lock _lock = new();
    private readonly ServerLink _link;
    private readonly ITimer _alarm;
    private ClockReading _reading;
    // The cluster's elapsed time begins again if its process does, but that of the service never goes back.
    private TimeSpan _offset;
    // The time of a running clock is estimated between two readings. It must not go back if the estimate was too high.
    private ClusterTime _latest;
    // The service sees this time until the next reading. Timers fire only by the time that the server has confirmed.
    private ClusterTime? _announced;
    private long _latestTimestamp;

    public ClusterTimeProvider(ServerLink link, ClockReading reading)
    {
        _link = link;
        _reading = reading;
        _alarm = System.CreateTimer(_ => FireDue(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        FireDue();
        _ = ReadRegularlyAsync();
    }

    public ServiceTimers Timers { get; } = new(System);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>Gets the cluster's time for the fixture, whose code must not count as that of the service.</summary>
    public DateTimeOffset Date => Read().Date;

    private ClusterTime ForService => _announced ?? Read();

    public override long GetTimestamp()
    {
        _link.Clock.Threads.Mark();
        using var call = Timers.BeginProviderCall();
        lock (_lock)
        {
            // An advance that has failed or was cancelled does not reach the announced time.
            return _latestTimestamp = Math.Max(_latestTimestamp, ForService.Elapsed.Ticks);
        }
    }

    public override DateTimeOffset GetUtcNow()
    {
        _link.Clock.Threads.Mark();
        using var call = Timers.BeginProviderCall();
        lock (_lock)
        {
            return ForService.Date;
        }
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        _link.Clock.Threads.Mark();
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

    /// <summary>Returns the time until each timer fires next.</summary>
    public List<TimeSpan> UntilTimers()
    {
        var now = Read().Elapsed;
        return Timers.ReadTimes().ConvertAll(due => due - now);
    }

    /// <summary>Reads the clock after a change. The timers do not fire yet.</summary>
    public async Task RenewAsync() => TryUse(await ClockReading.TakeForServiceAsync(_link));

    /// <summary>Shows the service the time of the next step, and returns the dates before and after that step.</summary>
    /// <param name="limit">The longest advance.</param>
    /// <param name="stopsAtClusterEvents">Whether the events of the cluster end the advance, or only the timers.</param>
    public (DateTimeOffset From, DateTimeOffset To) AnnounceAdvance(TimeSpan limit, bool stopsAtClusterEvents)
    {
        lock (_lock)
        {
            var now = Read();
            // The server rejects an advance that comes near the last date.
            TimeSpan?[] stops =
            [
                limit,
                Timers.Next - now.Elapsed,
                stopsAtClusterEvents ? _reading.Next - now.Date : null,
                DateTimeOffset.MaxValue - now.Date,
            ];
            var by = TimeSpan.FromTicks(Math.Max(0, stops.Min()!.Value.Ticks));
            _announced = new ClusterTime(now.Elapsed + by, now.Date + by);
            return (now.Date, now.Date + by);
        }
    }

    /// <summary>Shows the service the date that a reset or a restore is about to set.</summary>
    public void AnnounceDate(DateTimeOffset date)
    {
        lock (_lock)
        {
            _announced = Read() with { Date = date };
        }
    }

    private ClusterTime Read()
    {
        lock (_lock)
        {
            var age = _reading.Age;
            var elapsed = _reading.Elapsed + _offset + age;
            var date = _reading.Now + age;
            return _latest = new(elapsed > _latest.Elapsed ? elapsed : _latest.Elapsed, date > _latest.Date ? date : _latest.Date);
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

            var last = _reading;
            var standsStill = reading.Speed == 0;
            if ((standsStill || reading.Elapsed < last.Elapsed) && reading.Elapsed + _offset < _latest.Elapsed)
            {
                _offset = _latest.Elapsed - reading.Elapsed;
            }

            if (standsStill || reading.Now < last.Now)
            {
                _latest = _latest with { Date = reading.Now };
            }

            _reading = reading;
            _announced = null;
            return reading.Elapsed != last.Elapsed;
        }
    }

    private void SetTimer(ServiceTimers.Entry timer, TimeSpan dueTime, TimeSpan period)
    {
        _link.Clock.Threads.Mark();
        // The lock puts the timer either before an announcement, which then stops at it, or after the announced time.
        lock (_lock)
        {
            // As with the system's provider, a time less than 1 ms in the past is due at once.
            var delay = dueTime < TimeSpan.Zero ? TimeSpan.Zero : dueTime;
            Timers.Set(timer, dueTime == Timeout.InfiniteTimeSpan ? null : ForService.Elapsed + delay, period);
            SetAlarm();
        }
    }

    private void SetAlarm()
    {
        lock (_lock)
        {
            if (_reading.Speed > 0 && Timers.Next - Read().Elapsed is { } wait)
            {
                // Each reading sets the alarm again, so it need not reach far.
                var milliseconds = Math.Clamp(Math.Ceiling(wait.TotalMilliseconds / _reading.Speed), 1, 1000);
                _alarm.Change(TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);
            }
        }
    }

    private async Task ReadRegularlyAsync()
    {
        using var alarm = _alarm;
        while (!_link.IsEnded)
        {
            await Task.Delay(ReadInterval);
            // If someone else has advanced a manual clock, nothing else finds a blocked callback.
            Timers.BeginFiring();
            try
            {
                var reading = await ClockReading.TakeForServiceAsync(_link);
                if (!_link.Clock.IsChanging && TryUse(reading))
                {
                    FireDue();
                }
            }
            catch (Exception error) when (error is NomadControlException or NomadTimeoutException or ObjectDisposedException)
            {
                // The server restarts, hangs or has ended. The last reading stays.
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
            using var call = provider.Timers.BeginProviderCall();
            lock (_lock)
            {
                if (!_isDisposed)
                {
                    provider.SetTimer(_entry, dueTime, period);
                }

                return !_isDisposed;
            }
        }

        public void Dispose()
        {
            using var call = provider.Timers.BeginProviderCall();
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
