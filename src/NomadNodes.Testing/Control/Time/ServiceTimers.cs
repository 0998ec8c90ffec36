namespace NomadNodes.Testing.Control;

/// <summary>
/// The timers of the service. They fire one after another on the thread pool, ordered by time and then by the order in which they were
/// set. Their times are those of <see cref="ClockReading.Elapsed"/>. This type is thread-safe.
/// </summary>
/// <param name="realTime">Measures for how long a callback blocks its thread.</param>
internal sealed class ServiceTimers(TimeProvider realTime)
{
    // The code after an await runs inside the callback. If it blocks, it may wait for another timer.
    private static readonly TimeSpan LongestBlock = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private readonly SortedDictionary<(TimeSpan Due, long Order), Entry> _due = [];
    // The timers up to this place in the order can fire.
    private (TimeSpan Due, long Order) _reached;
    private long _order;
    private volatile int _fired;
    private volatile Firing? _firing;
    private Exception? _failure;

    /// <summary>Gets the number of callbacks that have begun.</summary>
    public int Fired => _fired;

    /// <summary>Gets the time of the first timer, or null if none is set.</summary>
    public TimeSpan? Next
    {
        get
        {
            lock (_lock)
            {
                return _due.Count == 0 ? null : _due.Keys.First().Due;
            }
        }
    }

    private bool IsAnyReleased => _due.Count > 0 && _due.Keys.First().CompareTo(_reached) <= 0;

    /// <summary>Returns the times of all timers that are set.</summary>
    public List<TimeSpan> ReadTimes()
    {
        lock (_lock)
        {
            return [.. _due.Keys.Select(key => key.Due)];
        }
    }

    /// <summary>Returns, once, the first exception that a callback has thrown.</summary>
    public Exception? TakeFailure() => Interlocked.Exchange(ref _failure, null);

    /// <summary>Begins a call of the provider. A callback that waits there for a lock is still at work, so it is not blocked.</summary>
    public ProviderCall BeginProviderCall() => new(_firing is { } firing && firing.Thread == Thread.CurrentThread ? firing : null);

    /// <param name="timer">The timer, whose earlier time is forgotten.</param>
    /// <param name="due">The new time, or null to stop the timer.</param>
    /// <param name="period">The time between two calls, or zero or less for one call.</param>
    public void Set(Entry timer, TimeSpan? due, TimeSpan period)
    {
        lock (_lock)
        {
            _due.Remove(timer.Key);
            if (due is { } time)
            {
                timer.Key = (time, ++_order);
                timer.Period = period;
                _due.Add(timer.Key, timer);
                BeginFiring();
            }
        }
    }

    /// <summary>Lets the timers fire that are due by a time. Returns whether there are any.</summary>
    /// <param name="now">The time.</param>
    /// <param name="onlyFirst">Whether further ones wait for the next call.</param>
    public bool FireUntil(TimeSpan now, bool onlyFirst)
    {
        lock (_lock)
        {
            var isSecondDue = onlyFirst && _due.Keys.Skip(1).Take(1).Any(key => key.Due <= now);
            var reached = isSecondDue ? _due.Keys.First() : (now, long.MaxValue);
            _reached = reached.CompareTo(_reached) > 0 ? reached : _reached;
            BeginFiring();
            return IsAnyReleased;
        }
    }

    /// <summary>Begins to fire the released timers, unless a callback is at work. Only repeated calls find that one is blocked.</summary>
    public void BeginFiring()
    {
        lock (_lock)
        {
            if (_firing?.MeasureWait(realTime) > LongestBlock)
            {
                _firing = null;
            }

            if (IsAnyReleased && _firing is null)
            {
                _firing = new Firing();
                ThreadPool.UnsafeQueueUserWorkItem(Fire, _firing, preferLocal: false);
            }
        }
    }

    /// <summary>Calls <see cref="BeginFiring"/>, and returns whether a callback runs or is about to. A blocked one does not run.</summary>
    public bool PollFiring()
    {
        lock (_lock)
        {
            BeginFiring();
            return _firing is not null;
        }
    }

    private void Fire(Firing firing)
    {
        while (TakeDue(firing) is { } timer)
        {
            try
            {
                timer.Callback();
            }
            catch (Exception error)
            {
                // The exception fails the test that advances the clock. If it were unhandled, it would end all tests.
                Interlocked.CompareExchange(ref _failure, error, null);
            }
        }
    }

    private Entry? TakeDue(Firing firing)
    {
        lock (_lock)
        {
            if (_firing != firing || !IsAnyReleased)
            {
                _firing = _firing == firing ? null : _firing;
                return null;
            }

            firing.Thread = Thread.CurrentThread;
            firing.WaitingSince = null;
            var ((due, _), timer) = _due.First();
            // Like a timer of the system, a late one does not make up for the periods that it has missed.
            var period = timer.Period.Ticks;
            Set(timer, period > 0 ? due + TimeSpan.FromTicks(period * (1 + ((_reached.Due - due).Ticks / period))) : null, timer.Period);
            _fired++;
            return timer;
        }
    }

    internal sealed class Entry(Action callback)
    {
        public Action Callback => callback;

        public (TimeSpan Due, long Order) Key { get; set; }

        public TimeSpan Period { get; set; }
    }

    internal readonly ref struct ProviderCall
    {
        private readonly Firing? _firing;

        public ProviderCall(Firing? firing)
        {
            _firing = firing;
            _firing?.IsInProvider = true;
        }

        public void Dispose() => _firing?.IsInProvider = false;
    }

    /// <summary>The work item that calls the callbacks.</summary>
    internal sealed class Firing
    {
        public bool IsInProvider { get; set; }

        public Thread? Thread { get; set; }

        public long? WaitingSince { get; set; }

        /// <summary>Counts from the first call that finds a wait, because a slow callback can wait briefly for a lock.</summary>
        public TimeSpan MeasureWait(TimeProvider time)
        {
            var isWaiting = !IsInProvider && Thread?.ThreadState.HasFlag(ThreadState.WaitSleepJoin) is true;
            WaitingSince = isWaiting ? WaitingSince ?? time.GetTimestamp() : null;
            return WaitingSince is { } since ? time.GetElapsedTime(since) : TimeSpan.Zero;
        }
    }
}
