namespace NomadNodes.Emulator.Sweeps;

/// <summary>The result of a run with a planned failure.</summary>
/// <param name="Result">The result.</param>
/// <param name="Reason">Why the run has not passed, and what to do. It is empty for a run that has.</param>
internal sealed record RunVerdict(RunResult Result, string Reason = "")
{
    private const string NeverEnded = "The crashed service has not ended, so it was not started again. It must end when it is cancelled.";

    private const string NoRequest = "No request reached the point. Let each run begin with the same state.";

    private const string NoEffect = "The failure cannot apply to the request at the point, and had no effect: as lost on a write that is "
        + "rejected, or slow on a watch that gets no response.";

    private const string TooFewEvents = "The stream had too few lines of new events: cut needs two, and closed and gap need one. "
        + "Let the service run until it has opened the stream. Then make two changes that the stream follows, and let the service run on.";

    private const string SoonAfterBreak = "The run did not last until a minute after the stream closed. If the service was still "
        + "waiting for events, or to reconnect, let it run for two more minutes before the test checks it.";

    private const string Remedy = "Let the service run for two more minutes before the test ends: with Clock.RunForAsync in .NET, "
        + "or with the fixture's sleep inside its run in Python, Go and JavaScript. "
        + "In Go's Bubble, call time.Sleep for longer than the service's longest pause, and for two minutes at least. "
        + "In JavaScript's bubble, await nomad.sleep for as long.";

    /// <summary>Gets the time that a service gets after a failure. It covers a slow response or a restart, and a retry.</summary>
    public static TimeSpan TimeToReact { get; } = TimeSpan.FromMinutes(2);

    /// <summary>Gets the time after a failure up to which a run waits for the timers of the service.</summary>
    public static TimeSpan LongestTimeToReact { get; } = TimeSpan.FromMinutes(15);

    /// <summary>Gets whether the failure cannot apply to its request, so that no test could make the run pass.</summary>
    public bool IsExcused { get; private init; }

    private static TimeSpan LeastTimeToReact => TimeSpan.FromMinutes(1);

    /// <summary>Decides the result. The method reads no clock and keeps no state.</summary>
    public static RunVerdict Of(string run, SweepOutcome outcome)
    {
        var passed = outcome.Seen.Course?.Passed ?? TimeSpan.Zero;
        // A service cannot know of a gap before its stream closes.
        var sinceNotice = RunName.FailureOf(run) is "gap" ? passed - RunName.Gap : passed;
        var isSoonAfterBreak = RunName.BreaksStream(run) && outcome.Seen.Injections.Count > 0 && sinceNotice < LeastTimeToReact;
        return outcome switch
        {
            { NeedsToBeAlone: true } => new(RunResult.NotReached, NoRequest),
            { Untested: { } reason } => new(RunResult.NotTested, reason),
            { Error: { } error, Crash: CrashPhase.Ending } => new(RunResult.Failed, $"{error}\n{NeverEnded}"),
            { Error: { } error } when isSoonAfterBreak => new(RunResult.Failed, $"{error.TrimEnd()}\n{SoonAfterBreak}"),
            { Error: { } error } => new(RunResult.Failed, error),
            { Seen.Injections: [] } when !HasReachedItsPoint(run, outcome) => new(RunResult.NotReached, NoRequest),
            { Seen.Injections: [] } when RunName.BreaksStream(run) => new(RunResult.NotReached, TooFewEvents),
            { Seen.Injections: [] } => new(RunResult.NotReached, NoEffect) { IsExcused = true },
            { Crash: CrashPhase.Ending } when passed >= TimeToReact => new(RunResult.Failed, NeverEnded),
            { Crash: not CrashPhase.Restarted } when RunName.IsCrash(run) =>
                EndedEarly("The test ended before the crashed service was started again."),
            _ when sinceNotice < TimeSpan.Zero => EndedEarly("The test ended during the gap, before the stream closed."),
            { IsServiceRunning: true } when RunName.HidesAnEffect(run) && sinceNotice < LeastTimeToReact =>
                EndedEarly("The test ended within a minute of the failure, so the service may not have reacted yet."),
            _ => new(RunResult.Passed),
        };
    }

    private static bool HasReachedItsPoint(string run, SweepOutcome outcome) =>
        outcome.Seen.Points.Any(point => point.Name == RunName.PointOf(run));

    private static RunVerdict EndedEarly(string reason) => new(RunResult.NotTested, $"{reason} {Remedy}");
}

internal enum RunResult
{
    Passed,
    Failed,

    /// <summary>The run did not get its failure.</summary>
    NotReached,

    /// <summary>The run got its failure, but does not show how the service reacts.</summary>
    NotTested,
}
