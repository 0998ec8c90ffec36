namespace NomadNodes.Testing.Control;

/// <summary>The holds that keep the fixture from advancing the clock. This type is thread-safe.</summary>
internal sealed class ClockHolds
{
    private readonly Lock _lock = new();
    private readonly List<ClockHold> _holds = [];
    private volatile int _ended;
    private volatile bool _wasUsed;

    public bool WasUsed => _wasUsed;

    /// <summary>Gets the number of holds that have ended.</summary>
    public int Ended => _ended;

    /// <summary>Gets the places in the source code that hold the clock.</summary>
    public IReadOnlyList<string> Places
    {
        get
        {
            lock (_lock)
            {
                return [.. _holds.Select(hold => hold.Place).Distinct()];
            }
        }
    }

    /// <summary>Gets whether the test or its service holds the clock, and not only the fixture.</summary>
    public bool IsHeldByUser
    {
        get
        {
            lock (_lock)
            {
                return _holds.Exists(hold => hold.IsOfUser);
            }
        }
    }

    public IDisposable Add(string place, bool isOfUser = false)
    {
        lock (_lock)
        {
            _wasUsed = true;
            _holds.Add(new ClockHold(this, place, isOfUser));
            return _holds[^1];
        }
    }

    /// <summary>Calls a short function, during which no hold can begin. Returns null if the clock is held.</summary>
    public T? UnlessHeld<T>(Func<T> function)
        where T : struct
    {
        lock (_lock)
        {
            return _holds.Count == 0 ? function() : null;
        }
    }

    public void EndAll()
    {
        lock (_lock)
        {
            _ended += _holds.Count;
            _holds.Clear();
        }
    }

    private void End(ClockHold hold)
    {
        lock (_lock)
        {
            if (_holds.Remove(hold))
            {
                _ended++;
            }
        }
    }

    private sealed class ClockHold(ClockHolds holds, string place, bool isOfUser) : IDisposable
    {
        public string Place => place;

        public bool IsOfUser => isOfUser;

        public void Dispose() => holds.End(this);
    }
}
