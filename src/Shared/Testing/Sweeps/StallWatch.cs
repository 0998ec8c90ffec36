namespace NomadNodes.Emulator.Sweeps;

/// <summary>Finds a run whose failure waits for a manual clock that nothing moves.</summary>
/// <param name="patience">The real time for which a test can do other things.</param>
/// <param name="howToMoveTheClock">The advice in the user's language.</param>
internal sealed class StallWatch(TimeSpan patience, string howToMoveTheClock)
{
    private const string Held = "A request of the service waits for the cluster's clock, but Clock.Hold keeps the clock from moving. "
        + "End the hold before the request to Nomad.";

    // Looks are counted, and not timed, so a process without CPU time does not use up its patience.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private SweepView? _last;
    private int _looksWithoutSteps;
    private int _looksWithHold;

    /// <summary>Returns the reason and the remedy when the run has stalled.</summary>
    /// <param name="look">Looks at the run. It returns null while the server is down.</param>
    /// <param name="stop">A token that ends the wait.</param>
    public async Task<string> WaitAsync(Func<Task<RunLook?>> look, CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(patience == Timeout.InfiniteTimeSpan ? patience : Interval, stop);
            if (await look() is { } seen && Judge(seen) is { } reason)
            {
                return reason;
            }
        }
    }

    /// <summary>Counts one look. Returns the reason and the remedy if the run has stalled, or null.</summary>
    public string? Judge(RunLook look)
    {
        var last = _last;
        _last = look.Seen;
        if (look.Seen.Course is not { NeedsClock: true } course || last?.Course is not { } before || before.Passed != course.Passed)
        {
            _looksWithoutSteps = _looksWithHold = 0;
            return null;
        }

        _looksWithoutSteps = look.Seen.Steps == last.Steps ? _looksWithoutSteps + 1 : 0;
        _looksWithHold = look.HasHold && course.Held > 0 ? _looksWithHold + 1 : 0;
        var waits = course.Waiting > 0 || look.HasTimer || course.Requests > before.Requests;
        if (waits && _looksWithoutSteps * Interval >= patience)
        {
            return Describe();
        }

        return _looksWithHold * Interval >= patience ? Held : null;
    }

    /// <summary>Returns the reason if a run has reached its limit while the clock stood still for the failure, or null.</summary>
    public string? JudgeAtLimit() => _looksWithoutSteps > 1 && _last?.Course is { Held: > 0 } or { Waiting: > 0 } ? Describe() : null;

    private string Describe() =>
        $"After the failure, the service waits for the cluster's clock, but nothing moves that clock. {howToMoveTheClock}";
}

/// <param name="Seen">What the server sees.</param>
/// <param name="HasTimer">Whether the service has a timer on the clock of the cluster with the failure.</param>
/// <param name="HasHold">Whether that clock is held.</param>
internal sealed record RunLook(SweepView Seen, bool HasTimer = false, bool HasHold = false);
