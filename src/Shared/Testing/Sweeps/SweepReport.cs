using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>Collects the results of a sweep's runs, and writes its verdict. This type is thread-safe.</summary>
/// <param name="points">The points of the clean run.</param>
/// <param name="setup">The options of the sweep.</param>
internal sealed class SweepReport(IReadOnlyList<PointView> points, SweepSetup setup)
{
    private const int MaxListed = 10;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, JudgedRun> _results = [];

    /// <summary>Gets the names of all runs, in their order. A killed script can leave a lock file, so its crashes come last.</summary>
    public IReadOnlyList<string> Runs { get; } =
        [.. points.SelectMany(point => point.Runs).OrderBy(run => setup.ComparesWithCleanRun && RunName.IsCrash(run))];

    /// <summary>Gets what the server has seen of the clean run, or null if the sweep has only one run.</summary>
    public SweepView? Clean { get; init; }

    public IReadOnlyList<string> Passed => NamesOf(RunResult.Passed);

    public IReadOnlyList<string> Failed => NamesOf(RunResult.Failed);

    public IReadOnlyList<string> NotReached => NamesOf(RunResult.NotReached);

    public IReadOnlyList<string> NotTested => NamesOf(RunResult.NotTested);

    public IReadOnlyList<string> WithoutResult => [.. Runs.Except(Results.Select(run => run.Name))];

    /// <summary>Gets whether no run has failed, and enough runs have tested something.</summary>
    public bool HasPassed => Failed.Count == 0 && Passed.Count > 0 && !(setup.RequireAll && HasMissedARun);

    /// <summary>Gets how far the sweep has come. It names no run, so a search of a log finds only the runs that need a look.</summary>
    public string Tally => $"{Results.Count}/{Runs.Count}, {Failed.Count} failed";

    /// <summary>Gets the exception of the first run that has failed, or null.</summary>
    public Exception? FirstException => With(RunResult.Failed).FirstOrDefault()?.Outcome.Exception;

    private bool HasMissedARun => Results.Count(run => run.Verdict is { Result: RunResult.Passed } or { IsExcused: true }) < Runs.Count;

    private List<JudgedRun> Results
    {
        get
        {
            lock (_lock)
            {
                return [.. Runs.Where(_results.ContainsKey).Select(run => _results[run])];
            }
        }
    }

    /// <summary>Creates the report of a sweep that has only one run.</summary>
    public static SweepReport ForOnly(string run, SweepSetup setup) => new([new PointView(RunName.PointOf(run), [run])], setup);

    public static string DescribeHang(TimeSpan limit) =>
        string.Create(CultureInfo.InvariantCulture, $"The run hangs: it has not ended within {limit.TotalSeconds:0.###} s of real time.");

    public static string Indent(string text) => "  " + text.TrimEnd().ReplaceLineEndings("\n  ");

    /// <summary>Records the result of a run. Returns a line of progress.</summary>
    public string Add(string run, SweepOutcome outcome)
    {
        var verdict = RunVerdict.Of(run, outcome);
        var words = verdict.Result switch
        {
            RunResult.Passed => "passed",
            RunResult.NotReached => "not reached",
            RunResult.NotTested => "not tested",
            _ => outcome.HasPassedAgain ? "failed, and passed when it was repeated" : "failed",
        };
        lock (_lock)
        {
            _results[run] = new JudgedRun(run, outcome, verdict);
            return $"{_results.Count}/{Runs.Count} {run}: {words}";
        }
    }

    public override string ToString() => Paragraphs([Lines([Summary(), .. Notes()]), .. Details()]);

    /// <summary>Writes the report for a terminal, where its start scrolls away.</summary>
    public string WithSummaryLast()
    {
        string[] failed = Failed.Count > 0 ? ["These runs have failed:", .. List(Failed)] : [];
        return Paragraphs([.. Details(), Lines([.. failed, .. Notes(), Summary()])]);
    }

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines);

    private static string Paragraphs(IEnumerable<string> paragraphs) => string.Join("\n\n", paragraphs).ReplaceLineEndings();

    private static string FirstLine(string text) => text.TrimStart().Split('\n')[0].TrimEnd();

    private static string LaterTimers(List<JudgedRun> runs)
    {
        var advice = runs.Exists(run => run.Outcome.IsShortened)
            ? $"The last RunUntilAsync went on for only {RunVerdict.TimeToReact.Minutes} minutes, because the test's result depends on "
                + "when it ends."
            : "If the service can react that late, let it run for longer with Clock.RunForAsync.";
        return $"Timers of the service were still set at the end of {CountText.Of(runs.Count, "run")}, and were not tested. {advice}";
    }

    private static IEnumerable<string> List(IReadOnlyList<string> runs) =>
        runs.Count > MaxListed ? runs.Take(MaxListed).Append($"and {runs.Count - MaxListed} more").Select(Indent) : runs.Select(Indent);

    private static string Describe(SweepInjection injection)
    {
        var cluster = injection.Cluster.Length == 0 ? "" : $" in the cluster {injection.Cluster}";
        var time = injection.Time.ToString("HH:mm:ss", CultureInfo.InvariantCulture);
        return $"Injected at {time}{cluster}, at {injection.Request}: {injection.Effect}.";
    }

    private List<JudgedRun> With(RunResult result) => Results.FindAll(run => run.Verdict.Result == result);

    private List<string> NamesOf(RunResult result) => With(result).ConvertAll(run => run.Name);

    private string Summary()
    {
        var untested = NotTested.Count > 0 ? $", {NotTested.Count} not tested" : "";
        var counts = $"{Failed.Count} failed, {Passed.Count} passed, {NotReached.Count} not reached{untested}";
        if (Results.Count < Runs.Count)
        {
            return $"The sweep was stopped after {Results.Count} of {CountText.Of(Runs.Count, "run")}: {counts}.";
        }

        var extent = $"{CountText.Of(Runs.Count, "run")} at {CountText.Of(points.Count(point => point.Runs.Count > 0), "point")}";
        return $"The sweep has {(HasPassed ? "passed" : "failed")}. {extent}: {counts}.";
    }

    private IEnumerable<string> Notes()
    {
        if (!HasPassed && Failed.Count == 0 && Results.Count == Runs.Count)
        {
            yield return Passed.Count > 0
                ? $"Each run must test its failure. To accept runs that were not reached or not tested, use {setup.Terms.NotRequireAll}."
                : "No run has tested anything.";
        }

        if (setup.ParallelRuns > 1 && Runs.Count > 1 && With(RunResult.Failed).Exists(run => run.Outcome.Seen.Injections.Count == 0))
        {
            yield return "A run failed before it got its failure, while other runs were in progress. If the runs share something, such as "
                + $"the variable NOMAD_ADDR, a static field, a port or a file, use {setup.Terms.OneAtATime}.";
        }

        if (Results.Select(run => run.Outcome.ErrorAfterWaiting).OfType<string>().FirstOrDefault() is { } error)
        {
            yield return $"The sweep cannot prolong the last RunUntilAsync, because even the clean run then fails: {FirstLine(error)}";
        }

        if (!setup.RealTime && Results.Exists(run => run.Outcome.HasRunTheClock || run.Outcome.Seen.MayOutrunTimers))
        {
            yield return $"Timeouts and retries in real time were not tested. To test them, use {setup.Terms.RealTime}.";
        }

        if (setup.RealTime)
        {
            yield return LimitsOfRealTime();
        }

        if (With(RunResult.Passed).FindAll(run => run.Outcome.HasLaterTimer) is [_, ..] late)
        {
            yield return LaterTimers(late);
        }

        var hasWrite = Runs.Any(run => RunName.FailureOf(run) is "lost");
        if (hasWrite && setup is { Only: null, HowToCrash: { } advice } && !Runs.Any(RunName.IsCrash))
        {
            yield return $"A crash was not tested. To test it, {advice}.";
        }

        var hasStream = points.Any(point => point.Name.StartsWith($"{RunName.EventStream}#", StringComparison.Ordinal));
        if (hasStream && setup.Only is null && !Runs.Any(RunName.BreaksStream))
        {
            yield return $"The break of an open event stream was not tested. To test it, use {setup.Terms.StreamFailures}. "
                + "Add gap if the test compares only state.";
        }
    }

    private string LimitsOfRealTime()
    {
        var hasSlow = Results.Exists(run => RunName.FailureOf(run.Name) is "slow" && run.Outcome.Seen.Injections.Count > 0);
        var timeouts = hasSlow ? $"timeouts above {RunName.SlowResponse.Seconds} s" : "timeouts, which need the failure slow";
        var hasGoneOn = Results.Exists(run => run.Outcome.Reaction is not Reaction.TwoMinutes);
        var longer = hasGoneOn && !Results.Exists(run => run.Outcome.IsShortened)
            ? $" ({RunVerdict.TimeToReact.Minutes} minutes where the last RunUntilAsync went on)"
            : "";
        return $"These real times were not tested: pauses above {RunName.RealPause.Seconds} s before a retry{longer}, and {timeouts}.";
    }

    private IEnumerable<string> Details() =>
    [
        .. With(RunResult.Failed).GroupBy(run => RunName.PointOf(run.Name), (point, runs) => Finding(point, [.. runs])),
        .. ByReason(RunResult.NotTested, "These runs were not tested:"),
        .. ByReason(RunResult.NotReached, "These runs were not reached:"),
        .. Caveats(),
        .. Excuses(),
        .. Mistakes(),
    ];

    private string Finding(string point, List<JudgedRun> runs)
    {
        var (name, outcome, verdict) = runs[0];
        return Lines(
        [
            $"At {point}, {CountText.Of(runs.Count, "run")} failed:",
            .. runs.Select(run => Indent(run.Outcome.HasPassedAgain ? $"{run.Name} (passed when it was repeated)" : run.Name)),
            .. outcome.Seen.Injections.Select(Describe).DefaultIfEmpty("The run failed before it got its failure."),
            Indent(outcome.Explain(verdict.Reason)),
            $"To repeat this run alone: {setup.Terms.HowToRepeat(name)}",
        ]);
    }

    private IEnumerable<string> ByReason(RunResult result, string title) =>
        With(result).GroupBy(run => run.Verdict.Reason, run => run.Name, (reason, runs) => Lines([title, .. List([.. runs]), reason]));

    private IEnumerable<string> Caveats() =>
        from run in With(RunResult.Passed)
        where run.Outcome.Caveat is not null
        group run.Name by run.Outcome.Caveat! into same
        select Lines(["These runs have passed, but need a look:", .. List([.. same]), same.Key]);

    // Each one is listed, because the harm of a bug can also be gone at another end.
    private string[] Excuses()
    {
        const string Title = "These runs failed twice when they ended at another time. The sweep has excused that, because the test's "
            + "result depends on when it ends. Check that no bug has caused these failures:";
        var lines = Results.SelectMany(run => run.Outcome.ExcusedErrors.Select(error => Indent($"{run.Name}: {FirstLine(error)}")));
        return lines.Distinct().ToList() is [_, ..] excused ? [Lines([Title, .. excused])] : [];
    }

    private IEnumerable<string> Mistakes()
    {
        var results = Results;
        var sightings = (Clean?.Mistakes ?? []).Select(mistake => (Mistake: mistake, Run: "the clean run"))
            .Concat(results.SelectMany(run => run.Outcome.Seen.Mistakes.Select(mistake => (Mistake: mistake, Run: run.Name))));
        foreach (var same in sightings.GroupBy(one => (one.Mistake.Kind, one.Mistake.Key)))
        {
            var (level, kind, _, text) = same.First().Mistake;
            List<string> runs = [.. same.Select(one => one.Run).Distinct()];
            var isInAll = runs.Count > MaxListed && runs.Count > results.Count;
            var listed = isInAll ? [Indent("the clean run, and each other run")] : List(runs);
            yield return Lines([$"These runs have the {level} {kind}:", .. listed, text]);
        }
    }

    private sealed record JudgedRun(string Name, SweepOutcome Outcome, RunVerdict Verdict);
}
