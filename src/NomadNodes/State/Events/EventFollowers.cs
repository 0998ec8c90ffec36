namespace NomadNodes.State;

/// <summary>
/// The open event streams of a cluster. They share one timer, which uses real time and not the cluster's clock. It does not run if there
/// are no streams.
/// </summary>
internal sealed class EventFollowers : IThreadPoolWorkItem, IDisposable
{
    /// <summary>
    /// The number of streams times events that the writer checks itself, because that is the fastest way. The thread pool checks more.
    /// </summary>
    private const int CheckedByWriter = 64;

    /// <summary>
    /// The number of batches that a stream can be behind the buffer, whatever the cause is. It limits the memory of an overloaded server.
    /// </summary>
    private const int MaxBacklog = 1_000_000;

    private readonly Lock _lock = new();
    private readonly List<EventFollower> _all = [];
    private readonly EventRing _ring;
    private readonly TimeProvider _time;
    private readonly long _start;
    private readonly ITimer _ticker;
    private bool _isStopped;
    private volatile int _count;
    private int _isWakeQueued;

    public EventFollowers(EventRing ring, TimeProvider time)
    {
        _ring = ring;
        _time = time;
        _start = time.GetTimestamp();
        _ticker = time.CreateTimer(static all => ((EventFollowers)all!).Tick(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public int Count => _count;

    /// <summary>Gets a number that changes when a stream has an event to send.</summary>
    public long Progress()
    {
        lock (_lock)
        {
            return _all.Sum(follower => follower.Progress());
        }
    }

    /// <summary>Gets whether a stream has events that only the server keeps from its client.</summary>
    public bool IsAnyAboutToWrite()
    {
        lock (_lock)
        {
            return _all.Exists(follower => follower.IsAboutToWrite());
        }
    }

    /// <summary>Adds a stream. If the server is stopping, the stream has already ended.</summary>
    public EventFollower Add(IEventSelector? selector, Action cutOff)
    {
        var follower = new EventFollower(this, _ring, selector, cutOff);
        lock (_lock)
        {
            if (_isStopped)
            {
                follower.End();
                return follower;
            }

            follower.Pulse.Start(Now());
            follower.Place = _all.Count;
            _all.Add(follower);
            _count = _all.Count;
            if (_all.Count == 1)
            {
                _ticker.Change(FollowerPulse.TickInterval, FollowerPulse.TickInterval);
            }
        }

        return follower;
    }

    public void Remove(EventFollower follower)
    {
        lock (_lock)
        {
            if (follower.Place < 0)
            {
                return;
            }

            var last = _all[^1];
            _all[follower.Place] = last;
            last.Place = follower.Place;
            follower.Place = -1;
            _all.RemoveAt(_all.Count - 1);
            _count = _all.Count;
            if (_all.Count == 0)
            {
                _ticker.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }
    }

    /// <summary>Wakes the streams that select one of the new events. The writer calls this method after it has added batches.</summary>
    /// <param name="events">The number of new events.</param>
    public void Wake(int events)
    {
        if ((long)Count * events <= CheckedByWriter)
        {
            Execute();
        }
        else if (Interlocked.Exchange(ref _isWakeQueued, 1) == 0)
        {
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        }
    }

    public void Execute()
    {
        // The flag must be cleared first, so that batches that are added from now on cause another wake-up.
        Volatile.Write(ref _isWakeQueued, 0);
        lock (_lock)
        {
            foreach (var follower in _all)
            {
                follower.Wake();
            }
        }
    }

    public void EndAll()
    {
        lock (_lock)
        {
            foreach (var follower in _all)
            {
                follower.End();
            }
        }
    }

    /// <summary>Ends all streams and prevents new ones.</summary>
    public void Stop()
    {
        lock (_lock)
        {
            _isStopped = true;
        }

        EndAll();
    }

    public void Dispose() => _ticker.Dispose();

    private void Tick()
    {
        List<EventFollower>? stuck = null;
        lock (_lock)
        {
            var now = Now();
            foreach (var follower in _all)
            {
                var blockedWrite = follower.BlockedWrite;
                if (follower.Pulse.IsStuck(blockedWrite))
                {
                    (stuck ??= []).Add(follower);
                }

                var backlog = follower.Backlog();
                if (follower.Pulse.IsTooSlow(backlog > 0 && blockedWrite is not null) || backlog > MaxBacklog)
                {
                    follower.End();
                }

                if (follower.Pulse.IsHeartbeatDue(now))
                {
                    follower.Beat();
                }
            }
        }

        stuck?.ForEach(follower => follower.CutOff());
    }

    private TimeSpan Now() => _time.GetElapsedTime(_start);
}
