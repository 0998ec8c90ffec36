namespace NomadNodes.State;

/// <summary>
/// The data that the timer stores about a stream. The waits for a client are measured in ticks, so that a pause of the server does not
/// count.
/// </summary>
internal sealed class FollowerPulse
{
    public static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Nomad: heartbeats are sent at this interval, even if the stream sends events.</summary>
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(30);

    /// <summary>Nomad: a write that takes longer ends the stream.</summary>
    public static readonly TimeSpan LongestWrite = TimeSpan.FromSeconds(40);

    /// <summary>
    /// The time that a client can hold up a stream that is behind the buffer. Nomad ends such a stream at once. Here, one request can write
    /// thousands of batches within milliseconds, which no client could follow.
    /// </summary>
    public static readonly TimeSpan LongestLag = TimeSpan.FromSeconds(2);

    private TimeSpan _nextHeartbeat;
    private TimeSpan _lag;
    private TimeSpan _writeTime;
    private int? _blockedWrite;

    public void Start(TimeSpan now) => _nextHeartbeat = now + HeartbeatInterval;

    /// <summary>Returns true at most once for each interval. Delays do not add up.</summary>
    public bool IsHeartbeatDue(TimeSpan now)
    {
        if (now < _nextHeartbeat)
        {
            return false;
        }

        while (_nextHeartbeat <= now)
        {
            _nextHeartbeat += HeartbeatInterval;
        }

        return true;
    }

    /// <summary>Counts a tick, and returns whether the client has stopped reading.</summary>
    /// <param name="blockedWrite">The number of the write that waits for the client, or null.</param>
    public bool IsStuck(int? blockedWrite)
    {
        _writeTime = blockedWrite is not null && blockedWrite == _blockedWrite ? _writeTime + TickInterval : TimeSpan.Zero;
        _blockedWrite = blockedWrite;
        return _writeTime > LongestWrite;
    }

    /// <summary>Counts a tick, and returns whether the client has held up the stream for too long.</summary>
    /// <param name="isLagging">Whether the stream is behind the buffer and waits for the client.</param>
    public bool IsTooSlow(bool isLagging)
    {
        _lag = isLagging ? _lag + TickInterval : TimeSpan.Zero;
        return _lag > LongestLag;
    }
}
