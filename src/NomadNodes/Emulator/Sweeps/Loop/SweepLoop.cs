using System.Diagnostics;

namespace NomadNodes.Emulator;

/// <summary>
/// Makes the runs of a sweep. The fixture compiles this folder, too, so NomadSweep and <c>exec --sweep</c> have the same rules.
/// </summary>
/// <param name="setup">What the user has asked for.</param>
/// <param name="runOnce">Makes one run with a new server.</param>
internal sealed class SweepLoop(SweepSetup setup, Func<RunOrder, CancellationToken, Task<SweepOutcome>> runOnce)
{
    private static readonly TimeSpan FirstLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ShortestLimit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LongerInRealTime = TimeSpan.FromMinutes(3);

    /// <summary>Gets the results so far, or null before the first run with a failure.</summary>
    public SweepReport? Report { get; private set; }

    /// <summary>Returns why the sweep cannot begin, or null if <see cref="Report"/> is complete.</summary>
    public async Task<string?> RunAsync(CancellationToken cancellationToken)
    {
        var first = new RunOrder(setup.Only, setup.RunTimeout ?? FirstLimit);
        if (setup.Only is { } only)
        {
            Report = SweepReport.ForOnly(only, setup);
            setup.Progress(Report.Add(only, await runOnce(first, cancellationToken)));
            return null;
        }

        var start = Stopwatch.GetTimestamp();
        var clean = await runOnce(first, cancellationToken);
        if (RefusalAfter(clean) is { } refusal)
        {
            return refusal;
        }

        var order = OrderAfter(clean, Stopwatch.GetElapsedTime(start));
        var report = Report = new SweepReport(clean.Seen.Points, setup);
        await Parallel.ForEachAsync(
            report.Runs,
            new ParallelOptions { MaxDegreeOfParallelism = setup.ParallelRuns, CancellationToken = cancellationToken },
            async (run, stop) => setup.Progress(await RunAndRepeatAsync(report, run, order with { Name = run }, stop)));
        return null;
    }

    private string? RefusalAfter(SweepOutcome clean)
    {
        if (clean.Error is not null)
        {
            return "The clean run has failed, without an injected failure. A sweep needs a test that passes.\n"
                + SweepReport.Indent(clean.Text);
        }

        if (clean.Seen.Points.Count == 0)
        {
            return "The sweep has no point, because no request of a service has reached the server. Hidden requests are no points.";
        }

        var runs = clean.Seen.Points.SelectMany(point => point.Runs).ToList();
        if (runs.Count == 0)
        {
            return "The sweep has no run, because none of its failures applies to a point. A lost response needs a write, "
                + "and a crash needs a write of a service that StartService has started.";
        }

        return clean.Seen.HasStoppedClock && !clean.HasRunTheClock && runs.Exists(RunName.TakesTime)
            ? "The sweep cannot begin, because the clean run took no step of its manual clock, and most failures end only when time "
                + $"passes. {setup.Terms.HowToMoveTheClock}"
            : null;
    }

    private RunOrder OrderAfter(SweepOutcome clean, TimeSpan duration)
    {
        var limit = ShortestLimit + TimeSpan.FromSeconds(10 * Math.Ceiling(duration.TotalSeconds));
        if (clean.Seen.HasRealClock)
        {
            limit += LongerInRealTime;
        }

        return new RunOrder(Name: null, setup.RunTimeout ?? limit);
    }

    /// <summary>Makes a run, and repeats it once if it fails. Returns a line of progress.</summary>
    private async Task<string> RunAndRepeatAsync(SweepReport report, string run, RunOrder order, CancellationToken stop)
    {
        var outcome = await runOnce(order, stop);
        // An interrupt during the repetition must not lose the finding.
        var progress = report.Add(run, outcome);
        return outcome.Error is not null && (await runOnce(order, stop)).Error is null
            ? report.Add(run, outcome with { HasPassedAgain = true })
            : progress;
    }
}

/// <summary>What the loop asks of one run.</summary>
/// <param name="Name">The name of the run, or null for a clean run.</param>
/// <param name="Limit">The real time after which the run hangs.</param>
internal sealed record RunOrder(string? Name, TimeSpan Limit);
