namespace NomadNodes.Emulator.Sweeps;

/// <summary>The options of a sweep that its loop and its report need.</summary>
internal sealed record SweepSetup(SweepTerms Terms)
{
    /// <summary>Gets the name of the only run or of the only point, or null for all runs.</summary>
    public string? Only { get; init; }

    public string? OnlyPoint => RunName.NumberOfPoint(Only) is null ? null : Only;

    public string? OnlyRun => OnlyPoint is null ? Only : null;

    /// <summary>Gets the real time after which a run hangs, or null for the default.</summary>
    public TimeSpan? RunTimeout { get; init; }

    /// <summary>Gets whether a run that was not reached or not tested fails the sweep.</summary>
    public bool RequireAll { get; init; }

    /// <summary>Gets whether failures take real time.</summary>
    public bool RealTime { get; init; }

    /// <summary>Gets whether runs are judged against the clean run, so that <see cref="OnlyRun"/> needs it, too.</summary>
    public bool ComparesWithCleanRun { get; init; }

    /// <summary>Gets whether the user has named a crash, so that a sweep without one must not pass.</summary>
    public bool NeedsCrash { get; init; }

    /// <summary>Gets how the user can get the crashes that a sweep lacks, as the end of a sentence, or null.</summary>
    public string? HowToCrash { get; init; }

    public int ParallelRuns { get; init; } = 1;

    /// <summary>Gets what receives a line after each run.</summary>
    public Action<string> Progress { get; init; } = static _ => { };
}

/// <summary>The parts of a report that differ between .NET and the command line.</summary>
/// <param name="HowToRepeat">Gets the option that repeats a run alone.</param>
/// <param name="HowToMoveTheClock">The advice for a test that takes no steps.</param>
/// <param name="NotRequireAll">The option with which a run need not test anything.</param>
/// <param name="RealTime">The name of that option.</param>
/// <param name="StreamFailures">The option that adds the failures of event streams to the usual ones.</param>
/// <param name="OneAtATime">The option with which the runs follow each other.</param>
internal sealed record SweepTerms(
    Func<string, string> HowToRepeat,
    string HowToMoveTheClock,
    string NotRequireAll,
    string RealTime,
    string StreamFailures,
    string OneAtATime);
