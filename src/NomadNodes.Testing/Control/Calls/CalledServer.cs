namespace NomadNodes.Testing.Control;

/// <summary>
/// A server that the service calls, and the real time for which it has kept the clock. Nothing tells work from a long poll, so that time
/// has two limits.
/// </summary>
internal sealed class CalledServer
{
    // For a long poll, a loop of requests, or a fake that waits for the cluster's clock.
    private static readonly TimeSpan LongestInARow = TimeSpan.FromSeconds(5);

    // For short polls with gaps, which would slow down every step.
    private static readonly TimeSpan LongestInAll = TimeSpan.FromSeconds(30);

    private int _open;
    private bool _hasChanged;
    private bool _hasEndedACall;
    private TimeSpan _inARow;
    private TimeSpan _inAll;

    /// <summary>Gets the limit that the calls have reached, in words, or null while the clock waits for them.</summary>
    public string? ReachedLimit { get; private set; }

    /// <summary>Gets whether the calls have reached a limit before any of them has ended, so the wait has gained nothing.</summary>
    public bool HasOnlyWaited { get; private set; }

    public bool HasOpenCalls => _open > 0;

    public bool KeepsTheClock => HasOpenCalls && ReachedLimit is null;

    private static string InARowText => $"{LongestInARow.TotalSeconds} s in a row";

    /// <summary>Creates a server whose first call is known to last until the limit.</summary>
    public static CalledServer ThatOnlyWaits() => new() { ReachedLimit = InARowText };

    /// <summary>Notes that calls have begun, or with a negative number that they have ended.</summary>
    public void Count(int change)
    {
        _open += change;
        _hasChanged = true;
        _hasEndedACall |= change < 0;
    }

    /// <summary>Adds the time for which the calls have kept the clock since the previous look, and returns it.</summary>
    /// <param name="elapsed">The time since the previous look.</param>
    /// <param name="idle">The part of the pause that was over. It is lost if a call has begun or ended.</param>
    public TimeSpan Charge(TimeSpan elapsed, TimeSpan idle)
    {
        var hasChanged = _hasChanged;
        _hasChanged = false;
        if (ReachedLimit is not null || (_open == 0 && !hasChanged))
        {
            return TimeSpan.Zero;
        }

        var kept = hasChanged ? elapsed + idle : elapsed;
        _inARow += kept;
        _inAll += _open > 0 ? elapsed : TimeSpan.Zero;
        ReachedLimit = _inARow >= LongestInARow ? InARowText
            : _inAll >= LongestInAll ? $"{LongestInAll.TotalSeconds} s in all"
            : null;
        HasOnlyWaited = ReachedLimit is not null && !_hasEndedACall;
        return kept;
    }

    /// <summary>Notes that the service waits. If it has no call to this server then, its calls were work.</summary>
    public void EndRow()
    {
        if (_open == 0)
        {
            _inARow = TimeSpan.Zero;
        }
    }

    /// <summary>Begins the limits again. The calls that are in progress go on.</summary>
    public void BeginNextTest()
    {
        _inARow = TimeSpan.Zero;
        _inAll = TimeSpan.Zero;
        ReachedLimit = null;
    }
}
