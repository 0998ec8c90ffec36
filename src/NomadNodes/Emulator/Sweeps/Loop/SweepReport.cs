using System.Globalization;
using System.Text;

namespace NomadNodes.Emulator;

/// <summary>Collects the results of a sweep's runs, and writes its verdict. This type is thread-safe.</summary>
/// <param name="points">The points of the clean run.</param>
/// <param name="setup">The options of the sweep.</param>
internal sealed class SweepReport(IReadOnlyList<PointView> points, SweepSetup setup)
{
    private const int MaxUntestedShown = 10;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, SweepOutcome> _outcomes = [];

    /// <summary>Gets the names of all runs, in their order.</summary>
    public IReadOnlyList<string> Runs { get; } = [.. points.SelectMany(point => point.Runs)];

    /// <summary>Gets the names of the runs that have passed with their failure.</summary>
    public IReadOnlyList<string> Tested => NamesOf(outcome => outcome is { Error: null, IsInjected: true });

    /// <summary>Gets the names of the runs that have passed without getting their failure.</summary>
    public IReadOnlyList<string> NotReached => NamesOf(outcome => outcome is { Error: null, IsInjected: false });

    public IReadOnlyList<string> Failed => NamesOf(outcome => outcome.Error is not null);

    /// <summary>Gets whether no run has failed, and at least one has tested something.</summary>
    public bool HasPassed => Failed.Count == 0 && Tested.Count > 0;

    /// <summary>Creates the report of a sweep that has only one run.</summary>
    public static SweepReport ForOnly(string run, SweepSetup setup) => new([new PointView(RunName.PointOf(run), [run])], setup);

    public static string DescribeHang(TimeSpan limit) =>
        string.Create(CultureInfo.InvariantCulture, $"The run hangs: it has not ended within {limit.TotalSeconds:0.###} s of real time.");

    /// <summary>Records the result of a run. Returns a line of progress.</summary>
    public string Add(string run, SweepOutcome outcome)
    {
        lock (_lock)
        {
            _outcomes[run] = outcome;
            return $"{_outcomes.Count}/{Runs.Count} {run}: {outcome.Verdict}";
        }
    }

    public override string ToString()
    {
        lock (_lock)
        {
            var text = new StringBuilder(Summary()).Append('\n');
            var failed = Failed;
            foreach (var point in points.Where(point => point.Runs.Intersect(failed).Any()))
            {
                AppendFinding(text, point.Name, [.. point.Runs.Intersect(failed)]);
            }

            AppendUntested(text);
            return text.ToString().TrimEnd().ReplaceLineEndings();
        }
    }

    public static string Indent(string text) => "  " + text.TrimEnd().ReplaceLineEndings("\n  ");

    private static string Count(int count, string noun) => $"{count} {noun}{(count == 1 ? "" : "s")}";

    private static string Describe(SweepInjection injection)
    {
        var cluster = injection.Cluster.Length == 0 ? "" : $" in the cluster {injection.Cluster}";
        var time = injection.Time.ToString("HH:mm:ss", CultureInfo.InvariantCulture);
        return $"Injected at {time}{cluster}, at {injection.Request}: {injection.Effect}.";
    }

    private List<string> NamesOf(Func<SweepOutcome, bool> matches)
    {
        lock (_lock)
        {
            return [.. Runs.Where(run => _outcomes.TryGetValue(run, out var outcome) && matches(outcome))];
        }
    }

    private string Summary()
    {
        var counts = $"{Failed.Count} failed, {Tested.Count} passed, {NotReached.Count} not reached";
        if (_outcomes.Count < Runs.Count)
        {
            return $"The sweep was stopped after {_outcomes.Count} of {Count(Runs.Count, "run")}: {counts}.";
        }

        var extent = $"{Count(Runs.Count, "run")} at {Count(points.Count(point => point.Runs.Count > 0), "point")}";
        return $"The sweep has {(HasPassed ? "passed" : "failed")}. {extent}: {counts}.";
    }

    private void AppendFinding(StringBuilder text, string point, List<string> runs)
    {
        text.Append(CultureInfo.InvariantCulture, $"\nAt {point}, {Count(runs.Count, "run")} failed:\n");
        foreach (var run in runs)
        {
            text.Append("  ").Append(run).Append(_outcomes[run].HasPassedAgain ? " (passed when it was repeated)\n" : "\n");
        }

        var first = _outcomes[runs[0]];
        var injections = first.Seen.Injections.Select(Describe).DefaultIfEmpty("The run failed before it got its failure.");
        text.AppendJoin('\n', injections);
        text.Append(CultureInfo.InvariantCulture, $"\n{Indent(first.Text)}\nTo repeat this run alone: {setup.Terms.HowToRepeat(runs[0])}\n");
    }

    private void AppendUntested(StringBuilder text)
    {
        var untested = NotReached;
        if (untested.Count == 0)
        {
            return;
        }

        text.Append("\nThese runs have tested nothing, because no request reached the point, or the failure had no effect on it:\n");
        text.AppendJoin('\n', untested.Take(MaxUntestedShown).Select(Indent));
        if (untested.Count > MaxUntestedShown)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n  and {untested.Count - MaxUntestedShown} more");
        }
    }
}

/// <summary>The result of one run.</summary>
/// <param name="Error">The test's own message, or null if it has passed.</param>
/// <param name="Seen">What the server has seen.</param>
internal sealed record SweepOutcome(string? Error, SweepView Seen)
{
    /// <summary>Gets whether the run has failed, and then passed when it was repeated.</summary>
    public bool HasPassedAgain { get; init; }

    /// <summary>Gets whether the test has run the clock. The server sees no step of that if the service ends at once.</summary>
    public bool HasRunTheClock { get; init; }

    public bool IsInjected => Seen.Injections.Count > 0;

    /// <summary>Gets the message with the server's story. A failed check of the server already ends with that story.</summary>
    public string Text => Error?.Contains(Seen.Story.Split('\n')[0], StringComparison.Ordinal) is false
        ? $"{Error.TrimEnd()}\n{Seen.Story}"
        : Error ?? "";

    public string Verdict => this switch
    {
        { HasPassedAgain: true } => "failed, and passed when it was repeated",
        { Error: not null } => "failed",
        { IsInjected: true } => "passed",
        _ => "not reached",
    };
}
