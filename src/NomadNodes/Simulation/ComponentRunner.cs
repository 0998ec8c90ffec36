namespace NomadNodes.Simulation;

/// <summary>The state of a component in the simulation loop: the time of its next call, and its last failure.</summary>
internal sealed class ComponentRunner(ISimulationComponent component, SimulatedClock clock, Action wake) : IDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private DateTimeOffset? _wakeAt;
    private DueEntry? _alarm;
    private volatile bool _isDue;
    private ITimer? _retry;
    private volatile Exception? _failure;
    private long _stalledAt;

    public ISimulationComponent Component => component;

    /// <summary>Gets the exception because of which the component is paused, or null.</summary>
    public Exception? Failure => _failure;

    /// <summary>Gets the exception of the last step, also while the component tries again, or null if that step has succeeded.</summary>
    public Exception? LastFailure { get; private set; }

    /// <summary>Records a step that has succeeded.</summary>
    public void Recover() => LastFailure = null;

    /// <summary>Sets the time at which the loop is woken, in place of the previous one.</summary>
    public void WakeAt(DateTimeOffset? time)
    {
        if (time == _wakeAt && !_isDue)
        {
            return;
        }

        _isDue = false;
        _alarm?.Dispose();
        _wakeAt = time;
        _alarm = time is { } due ? clock.Schedule(due, OnDue) : null;
    }

    /// <summary>Gets or sets whether the component was paused in the last round.</summary>
    public bool WasSkipped { get; set; }

    /// <summary>
    /// Resets the runner after the state was replaced: the wake-up, because the date of the clock may have been set back, and the failure,
    /// because its reason may no longer exist.
    /// </summary>
    public void Restart()
    {
        WakeAt(null);
        _failure = LastFailure = null;
    }

    /// <summary>
    /// Pauses the component after a failure. The pause uses real time, because the reason is in the environment and not in the cluster.
    /// </summary>
    public void Pause(Exception failure)
    {
        _failure = LastFailure = failure;
        _retry?.Dispose();
        _retry = clock.Real.CreateTimer(static runner => ((ComponentRunner)runner!).Resume(), this, RetryDelay, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Stops a component that makes no progress. It would do the same again, so only a change from outside resumes it.</summary>
    /// <param name="outsideWrites">The present value of <see cref="State.StateStore.OutsideWrites"/>.</param>
    public void Stall(NoProgressException failure, long outsideWrites)
    {
        _failure = LastFailure = failure;
        _stalledAt = outsideWrites;
        WakeAt(null);
    }

    /// <summary>Resumes a stalled component if there was a write since then, which may have removed the cause.</summary>
    public void ResumeAfterWrite(long outsideWrites)
    {
        if (_failure is NoProgressException && outsideWrites != _stalledAt)
        {
            _failure = null;
        }
    }

    public void Dispose()
    {
        _alarm?.Dispose();
        _retry?.Dispose();
    }

    private void Resume()
    {
        _failure = null;
        wake();
    }

    private void OnDue()
    {
        _isDue = true;
        wake();
    }
}
