namespace NomadNodes.Testing.Control;

/// <summary>How far a run has come on the cluster's clock, and for how much real time it has stayed there.</summary>
/// <param name="now">The cluster's time at the start.</param>
/// <param name="span">The longest advance.</param>
/// <param name="patience">The real time for which the clock can stay.</param>
/// <param name="real">The source of real time.</param>
internal sealed class RunProgress(DateTimeOffset now, TimeSpan span, TimeSpan patience, TimeProvider real)
{
    // Each timer that fires alone costs a pause, so further timers of the same time fire together.
    private const int MostTimersInTurn = 20;

    // The end of a hold renews the patience, unless the service keeps taking holds and never waits.
    private const int MostHoldsAtOneTime = 100;

    private long _patienceStart = real.GetTimestamp();
    private long _lastChange = real.GetTimestamp();
    private ulong? _changeIndex;
    private int _timersAtThisTime;
    private int _holdsAtThisTime;

    public DateTimeOffset Now { get; private set; } = now;

    public TimeSpan Left { get; private set; } = span;

    public bool IsOverdue => real.GetElapsedTime(_patienceStart) > patience;

    /// <summary>Gets the real time since a node or a job has changed.</summary>
    public TimeSpan Unchanged => real.GetElapsedTime(_lastChange);

    /// <summary>Gets whether the service gets a pause between the next timer and further ones of the same time.</summary>
    public bool FiresTimersInTurn => _timersAtThisTime + 1 < MostTimersInTurn;

    public void RenewPatience() => _patienceStart = real.GetTimestamp();

    /// <summary>Leaves real time out of both limits, because the fixture has needed it and the service has not.</summary>
    public void Excuse(TimeSpan time)
    {
        var timestamps = (long)(time.TotalSeconds * real.TimestampFrequency);
        var now = real.GetTimestamp();
        _patienceStart = Math.Min(_patienceStart + timestamps, now);
        _lastChange = Math.Min(_lastChange + timestamps, now);
    }

    public void NoteTimer()
    {
        _timersAtThisTime++;
        RenewPatience();
    }

    public void NoteEndedHolds(int count)
    {
        _holdsAtThisTime += count;
        if (count > 0 && _holdsAtThisTime <= MostHoldsAtOneTime)
        {
            RenewPatience();
        }
    }

    public void Note(ServiceStep step)
    {
        var index = step.NodesAndJobsIndex;
        if (index != _changeIndex || step.RealTimeMs is not null)
        {
            _changeIndex = index;
            _lastChange = real.GetTimestamp();
        }

        if (!step.Waiting || step.Now == Now)
        {
            return;
        }

        // A reset or a restore can set the date back, which gives the run no further time.
        if (step.Now > Now)
        {
            Left -= step.Now - Now;
        }

        Now = step.Now;
        _timersAtThisTime = 0;
        _holdsAtThisTime = 0;
        RenewPatience();
    }
}
