using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Tests.Emulator;

public sealed class SweepReportTests
{
    private static readonly SweepSetup Setup =
        new(new SweepTerms(run => run, "", "--require-all false", "--real-time", "--failures cut", "--parallel 1"));

    private static readonly SweepView Injected = new([], null, [new("", default, "GET /v1/nodes", "500")], ["real"], Steps: 0, Story: "");

    [Fact]
    public void StoppedSweep_SaysHowFarItCame_AndListsTenRunsThatTestedNothing()
    {
        var report = ReportOf(15, Setup, [.. Enumerable.Repeat(new SweepOutcome(null, Injected with { Injections = [] }), 12)]);

        var text = report.ToString().ReplaceLineEndings("\n");
        Assert.StartsWith("The sweep was stopped after 12 of 15 runs: 0 failed, 0 passed, 12 not reached.", text, StringComparison.Ordinal);
        Assert.Contains("  GET /v1/nodes#10:error\n  and 2 more\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RunsThatTestedNothing_FailTheSweep_OnlyWithRequireAll(bool requireAll)
    {
        SweepOutcome passed = new(null, Injected);
        SweepOutcome[] others = [new(null, Injected with { Injections = [] }), passed with { Untested = "no steps" }];

        var setup = Setup with { RequireAll = requireAll };
        Assert.All(others, other => Assert.Equal(!requireAll, ReportOf(2, setup, passed, other).HasPassed));
    }

    [Theory]
    [InlineData("error,slow", true)]
    [InlineData("slow", false)]
    [InlineData("error,cut", false)]
    public void RequireAll_ExcusesAFailureThatCannotApply_ButNoStreamWithTooFewEvents(string failures, bool passes)
    {
        const string Point = "WATCH /v1/event/stream#1";
        PointView[] points = [new(Point, [.. failures.Split(',').Select(failure => $"{Point}:{failure}")])];
        var report = new SweepReport(points, Setup with { RequireAll = true });

        foreach (var run in report.Runs)
        {
            var seen = RunName.FailureOf(run) is "error" ? Injected : Injected with { Injections = [] };
            report.Add(run, new SweepOutcome(null, seen with { Points = points }));
        }

        Assert.Equal(passes, report.HasPassed);
        Assert.Equal(report.Runs[^1], Assert.Single(report.NotReached));
    }

    [Theory]
    [InlineData("manual", false, true)]
    [InlineData("scaled", false, true)]
    [InlineData("real", false, false)]
    [InlineData("manual", true, false)]
    public void Summary_NamesTheOption_IfRealTimeWasSkipped(string clock, bool realTime, bool expected)
    {
        var report = ReportOf(1, Setup with { RealTime = realTime }, new SweepOutcome(null, Injected with { Clocks = [clock] }));

        Assert.Equal(expected, report.ToString().Contains("use --real-time.", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("slow", false, "pauses above 15 s before a retry, and timeouts above 45 s.")]
    [InlineData("lost", true, "a retry (2 minutes where the last RunUntilAsync went on), and timeouts, which need the failure slow.")]
    public void Summary_NamesTheLimits_OfRealTime(string failure, bool hasGoneOn, string expected)
    {
        var run = $"WRITE /v1/jobs#1:{failure}";
        var report = SweepReport.ForOnly(run, Setup with { RealTime = true });

        report.Add(run, new SweepOutcome(null, Injected) { Reaction = hasGoneOn ? Reaction.RealMinutes : Reaction.TwoMinutes });

        Assert.Contains(expected, report.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("WATCH /v1/event/stream#1", "error", false, true)]
    [InlineData("WATCH /v1/event/stream#1", "error", true, false)]
    [InlineData("WATCH /v1/event/stream#1", "gap", false, false)]
    [InlineData("WATCH /v1/nodes#1", "error", false, false)]
    public void Summary_NamesTheOption_IfNoStreamWasBroken(string point, string failure, bool isOnly, bool expected)
    {
        var run = $"{point}:{failure}";
        var report = new SweepReport([new PointView(point, [run])], Setup with { Only = isOnly ? run : null });

        Assert.Equal(expected, report.ToString().Contains("use --failures cut.", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(4, false, true)]
    [InlineData(1, false, false)]
    [InlineData(4, true, false)]
    public void Summary_NamesTheOption_IfAParallelRunFailedBeforeItsFailure(int parallelRuns, bool isInjected, bool expected)
    {
        var failed = new SweepOutcome("broken", isInjected ? Injected : Injected with { Injections = [] });

        var report = ReportOf(2, Setup with { ParallelRuns = parallelRuns }, failed, new(null, Injected));

        Assert.Equal(expected, report.ToString().Contains("use --parallel 1.", StringComparison.Ordinal));
    }

    [Fact]
    public void FailureOfTheProlongedCleanRun_IsShownOnce_AlsoIfAllRunsPass()
    {
        var passed = new SweepOutcome(null, Injected) { ErrorAfterWaiting = "too late\nat line 7" };

        var lines = ReportOf(2, Setup, passed, passed).ToString().Split(Environment.NewLine);

        Assert.Single(lines, line => line.EndsWith("even the clean run then fails: too late", StringComparison.Ordinal));
    }

    [Fact]
    public void EachExcusedRun_IsNamed_WithTheFirstLineOfItsFailure()
    {
        var excused = new SweepOutcome(null, Injected) { ExcusedErrors = ["a second backup\nat line 7"] };

        var report = ReportOf(12, Setup, [.. Enumerable.Repeat(excused, 12)]);

        Assert.True(report.HasPassed);
        Assert.Equal(report.Runs.Select(run => $"  {run}: a second backup"), report.ToString().Split(Environment.NewLine)[^12..]);
    }

    [Fact]
    public void Terminal_GetsEachMistakeOnce_AndTheSummaryLast()
    {
        var report = ReportOf(
            2,
            Setup,
            new(null, Injected with { Mistakes = [new("hint", "unread-page", Key: 1, "At one time.")] }),
            new("broken", Injected with { Mistakes = [new("hint", "unread-page", Key: 1, "At another time.")] }));

        Assert.EndsWith(
            """
            To repeat this run alone: GET /v1/nodes#2:error

            These runs have the hint unread-page:
              GET /v1/nodes#1:error
              GET /v1/nodes#2:error
            At one time.

            These runs have failed:
              GET /v1/nodes#2:error
            The sweep has failed. 2 runs at 2 points: 1 failed, 1 passed, 0 not reached.
            """.ReplaceLineEndings(),
            report.WithSummaryLast(),
            StringComparison.Ordinal);
    }

    private static SweepReport ReportOf(int runs, SweepSetup setup, params SweepOutcome[] outcomes)
    {
        var points = Enumerable.Range(1, runs).Select(n => new PointView($"GET /v1/nodes#{n}", [$"GET /v1/nodes#{n}:error"]));
        var report = new SweepReport([.. points], setup);
        foreach (var (run, outcome) in report.Runs.Zip(outcomes))
        {
            report.Add(run, outcome);
        }

        return report;
    }
}
