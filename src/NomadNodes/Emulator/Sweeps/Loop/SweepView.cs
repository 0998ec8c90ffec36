namespace NomadNodes.Emulator;

/// <summary>What the server has seen of one run of a sweep.</summary>
/// <param name="Points">The points that requests have reached, in the order of their shapes' first requests.</param>
/// <param name="Run">The name of the planned run; null for a clean run.</param>
/// <param name="Injections">Each time at which the planned failure has had its effect. Without one, the run has tested nothing.</param>
/// <param name="Clocks">The modes of the clocks at the points: real, scaled or manual.</param>
/// <param name="Steps">The number of calls of clock/step.</param>
/// <param name="Story">The faults, failed requests, warnings and hints of the cluster that was asked, as lines for a person.</param>
internal sealed record SweepView(
    IReadOnlyList<PointView> Points,
    string? Run,
    IReadOnlyList<SweepInjection> Injections,
    IReadOnlyList<string> Clocks,
    long Steps,
    string Story)
{
    /// <summary>Gets whether nothing would let the time of a failure pass.</summary>
    internal bool HasStoppedClock => Steps == 0 && Clocks.Contains("manual");

    internal bool HasRealClock => Clocks.Contains("real");
}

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
