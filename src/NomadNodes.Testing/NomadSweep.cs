using System.Diagnostics;
using NomadNodes.Emulator;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing;

/// <summary>Runs a test once without a failure, and then once for each failure at each of the service's first requests.</summary>
public static class NomadSweep
{
    private const string NoSteps =
        "The sweep cannot begin, because the clean run took no step of the clock, and most failures end only when time passes. "
        + "Let the service work inside Clock.RunAsync, Clock.RunForAsync or Clock.RunUntilAsync.";

    private static readonly string[] WithoutTime = [SweepFailures.Error, SweepFailures.Lost];

    /// <summary>Runs a sweep. Each run has a new server with a manual clock, and several runs are in progress at a time.</summary>
    /// <param name="test">An ordinary test body. It must create all that it changes, because it runs many times.</param>
    /// <param name="configure">Changes the options.</param>
    /// <param name="cancellationToken">A token that cancels the sweep.</param>
    /// <exception cref="NomadAssertionException">
    /// A run has failed, or no run has tested anything. The message is the report, and the inner exception is that of the first failure.
    /// </exception>
    /// <exception cref="ArgumentException">An option is not valid.</exception>
    public static async Task<SweepResult> RunAsync(
        Func<SweepRun, Task> test, Action<SweepOptions>? configure = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(test);
        var options = new SweepOptions();
        configure?.Invoke(options);
        options.Validate();
        var runner = new SweepRunner(test, options);
        var report = options.Only is { } only
            ? await RunOnlyAsync(runner, only, cancellationToken)
            : await RunAllAsync(runner, options, cancellationToken);
        return report.HasPassed
            ? new SweepResult(report)
            : throw new NomadAssertionException(report.ToString(), report.Failed is [var first, ..] ? runner.ExceptionOf(first) : null);
    }

    private static string HowToRepeat(string run) => $"NomadSweep.RunAsync(…, o => o.Only = \"{run}\")";

    private static async Task<SweepReport> RunOnlyAsync(SweepRunner runner, string run, CancellationToken cancellationToken)
    {
        var outcome = await runner.RunAsync(run, SweepReport.LimitAfter(null), cancellationToken);
        var report = SweepReport.ForOnly(run, HowToRepeat);
        runner.ShowProgress(report.Add(run, outcome));
        return report;
    }

    private static async Task<SweepReport> RunAllAsync(SweepRunner runner, SweepOptions options, CancellationToken cancellationToken)
    {
        var start = Stopwatch.GetTimestamp();
        var clean = await runner.RunAsync(name: null, SweepReport.LimitAfter(null), cancellationToken);
        if (SweepReport.ErrorOf(clean) is { } error)
        {
            throw new NomadAssertionException(error.ReplaceLineEndings(), runner.ExceptionOf(null));
        }

        if (clean.Seen.HasStoppedClock && !runner.HasRunTheClock && options.Failures.Except(WithoutTime).Any())
        {
            throw new NomadAssertionException(NoSteps);
        }

        var limit = SweepReport.LimitAfter(Stopwatch.GetElapsedTime(start));
        var report = new SweepReport(clean.Seen.Points, HowToRepeat);
        await Parallel.ForEachAsync(
            report.Runs,
            new ParallelOptions { MaxDegreeOfParallelism = options.ParallelRuns, CancellationToken = cancellationToken },
            async (run, stop) => runner.ShowProgress(await report.RunAsync(run, name => runner.RunAsync(name, limit, stop))));
        return report;
    }
}
