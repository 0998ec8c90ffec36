namespace NomadNodes.State;

/// <summary>
/// The earlier states that requests read while the server is behind. A lag and a lost quorum begin and end at different times, so each has
/// its own. Only the writer changes them.
/// </summary>
internal sealed class FrozenStates(WatchRegistry watches, EventLog events)
{
    private volatile Snapshot? _ownCopy;
    private volatile Snapshot? _committed;

    /// <summary>Gets the index of the state that stale reads see, or null if they see the newest one.</summary>
    public ulong? OwnCopyIndex => _ownCopy?.Index;

    /// <summary>Gets the state that the current request reads, or null if it reads the newest one.</summary>
    public Snapshot? OfCurrentCall => _ownCopy is not { } ownCopy ? null : ServerCall.Current?.View switch
    {
        StateView.OwnCopy => ownCopy,
        StateView.Committed => _committed,
        _ => null,
    };

    /// <summary>Keeps the present state for the reads that a condition leaves behind, and holds back new events.</summary>
    public void Freeze(ServerCondition condition, Snapshot present)
    {
        if (condition.Loss is not null)
        {
            _committed ??= present;
        }

        if (condition.IsBehind)
        {
            _ownCopy ??= present;
            events.Pause();
        }
    }

    /// <summary>Lets the reads and event streams catch up that a condition does not leave behind.</summary>
    public void Thaw(ServerCondition condition)
    {
        var thawsCommitted = _committed is not null && condition.Loss is null;
        var thawsOwnCopy = _ownCopy is not null && !condition.IsBehind;
        if (thawsCommitted)
        {
            _committed = null;
        }

        if (thawsOwnCopy)
        {
            _ownCopy = null;
            events.Resume();
        }

        if (thawsCommitted || thawsOwnCopy)
        {
            watches.SignalAll();
        }
    }
}
