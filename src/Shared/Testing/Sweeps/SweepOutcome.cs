namespace NomadNodes.Emulator.Sweeps;

/// <summary>The facts of one run, from which <see cref="RunVerdict"/> decides.</summary>
/// <param name="Error">The test's own message, or null if it has passed.</param>
/// <param name="Seen">What the server has seen.</param>
internal sealed record SweepOutcome(string? Error, SweepView Seen)
{
    /// <summary>Gets the exception behind <see cref="Error"/>, or null.</summary>
    public Exception? Exception { get; init; }

    /// <summary>Gets why the run says nothing about the service, with the remedy, or null.</summary>
    public string? Untested { get; init; }

    /// <summary>Gets whether the run was not alone, and has ended without a verdict because another run can have disturbed it.</summary>
    public bool NeedsToBeAlone { get; init; }

    /// <summary>Gets what the user must know about the run if it passes, or null.</summary>
    public string? Caveat { get; init; }

    /// <summary>Gets whether the run has failed, and then passed when it was repeated.</summary>
    public bool HasPassedAgain { get; init; }

    /// <summary>Gets whether the test has run the clock. The server sees no step of that if the service ends at once.</summary>
    public bool HasRunTheClock { get; init; }

    /// <summary>Gets whether the service was still running when the test ended.</summary>
    public bool IsServiceRunning { get; init; }

    public CrashPhase Crash { get; init; }

    /// <summary>Gets how many calls of RunUntilAsync have met their condition.</summary>
    public int UntilCalls { get; init; }

    /// <summary>Gets whether one of these calls has ended before the service had its time to react.</summary>
    public bool HasEndedEarly { get; init; }

    /// <summary>Gets the longest way in which such a call has gone on.</summary>
    public Reaction Reaction { get; init; }

    /// <summary>Gets whether the service was still running at the end, and had a timer.</summary>
    public bool HasLaterTimer { get; init; }

    /// <summary>Gets whether the run was made again with less time to react, because the test cannot bear the whole time.</summary>
    public bool IsShortened { get; init; }

    /// <summary>Gets how the run failed at each other end, which the sweep has excused.</summary>
    public IReadOnlyList<string> ExcusedErrors { get; init; } = [];

    /// <summary>Gets how the clean run fails if its last RunUntilAsync goes on, or null.</summary>
    public string? ErrorAfterWaiting { get; init; }

    /// <summary>Gets what only the fixture has seen of the service, such as the log of its hosts, as lines for a person.</summary>
    public string Log { get; init; } = "";

    /// <summary>Adds the server's story and the log to a message. A failed check of the server already ends with that story.</summary>
    public string Explain(string message)
    {
        var hasStory = message.Contains(Seen.Story.Split('\n')[0], StringComparison.Ordinal);
        string[] parts = [message.TrimEnd(), hasStory ? "" : Seen.Story, Log];
        return string.Join('\n', parts.Where(part => part.Length > 0));
    }
}

/// <summary>How the last RunUntilAsync of a test goes on after a failure. Each value includes the earlier ones.</summary>
internal enum Reaction
{
    /// <summary>Two minutes pass on the cluster's clock.</summary>
    TwoMinutes,

    /// <summary>These minutes are real, if failures take real time.</summary>
    RealMinutes,

    /// <summary>After them, the timers of the service fire once.</summary>
    Timers,
}

/// <summary>How far a planned crash has come.</summary>
internal enum CrashPhase
{
    None,

    /// <summary>The old instance was cancelled, and has not ended.</summary>
    Ending,

    /// <summary>The old instance has ended, and the time of the restart has not come.</summary>
    Down,

    Restarted,
}
