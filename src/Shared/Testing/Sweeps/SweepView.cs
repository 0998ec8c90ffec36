namespace NomadNodes.Emulator.Sweeps;

/// <summary>What the server has seen of one run of a sweep.</summary>
/// <param name="Points">The points that requests have reached, in the order of their shapes' first requests.</param>
/// <param name="Run">The name of the planned run; null for a clean run.</param>
/// <param name="Injections">Each time at which the planned failure has had its effect. Without one, the run has tested nothing.</param>
/// <param name="Clocks">The modes of the clocks at the points: real, scaled or manual.</param>
/// <param name="Steps">The number of calls of clock/step.</param>
/// <param name="Story">The faults, failed requests, warnings and hints of the cluster with the failure, as lines for a person.</param>
internal sealed record SweepView(
    IReadOnlyList<PointView> Points,
    string? Run,
    IReadOnlyList<SweepInjection> Injections,
    IReadOnlyList<string> Clocks,
    long Steps,
    string Story)
{
    /// <summary>What has happened since the last injection; null before the first one.</summary>
    public FailureCourse? Course { get; init; }

    /// <summary>How often a failure can be injected in one run: once in each cluster, and again after each reset.</summary>
    public int Rounds { get; init; }

    /// <summary>The warnings and hints of all clusters since the start of the server.</summary>
    public IReadOnlyList<SweepMistake> Mistakes { get; init; } = [];

    /// <summary>Gets whether the test has said of each cluster with a point that its service has no timers in real time.</summary>
    internal bool AllTimersFollowClock { get; init; }

    /// <summary>Gets whether nothing would let the time of a failure pass.</summary>
    internal bool HasStoppedClock => Steps == 0 && Clocks.Contains("manual");

    internal bool HasRealClock => Clocks.Contains("real");

    /// <summary>Gets whether the cluster's time can have passed faster than that of the service's timers.</summary>
    internal bool MayOutrunTimers => !AllTimersFollowClock && Clocks.Any(clock => clock != "real");
}

/// <summary>What has happened in a cluster since its planned failure.</summary>
/// <param name="Seconds">The time that has passed on the cluster's clock.</param>
/// <param name="NeedsClock">Whether the clock is manual, and has not moved since, or not to the end of the failure.</param>
/// <param name="Requests">The number of requests that have arrived while the failure lasted.</param>
/// <param name="Waiting">The number of sleeps, and of requests that only the clock can end.</param>
/// <param name="Held">The number of requests that wait for a leader, or for the end of a delay.</param>
internal sealed record FailureCourse(double Seconds, bool NeedsClock, long Requests, long Waiting, int Held)
{
    /// <summary>Gets whether the service has not repeated its request, and was last seen to wait for the clock.</summary>
    internal bool IsServiceWaiting { get; init; }

    internal TimeSpan Passed => TimeSpan.FromTicks((long)Math.Round(Seconds * TimeSpan.TicksPerSecond));
}

/// <summary>A warning or a hint.</summary>
/// <param name="Level">warning or hint.</param>
/// <param name="Kind">Its kind, such as busy-loop.</param>
/// <param name="Key">With the kind, it identifies the same mistake in different runs.</param>
/// <param name="Text">What was seen, and what to do instead.</param>
internal sealed record SweepMistake(string Level, string Kind, int Key, string Text);

/// <summary>The nth request of a shape.</summary>
/// <param name="Name">The shape and the number.</param>
/// <param name="Runs">The names of the runs at this point.</param>
internal sealed record PointView(string Name, IReadOnlyList<string> Runs);

/// <summary>The effect of a planned failure.</summary>
/// <param name="Cluster">The name of the cluster; empty for the default cluster.</param>
/// <param name="Time">The cluster's time.</param>
/// <param name="Request">The method and the target of the request at the point.</param>
/// <param name="Effect">What has happened.</param>
internal sealed record SweepInjection(string Cluster, DateTimeOffset Time, string Request, string Effect);
