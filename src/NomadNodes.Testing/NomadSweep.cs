using System.Diagnostics;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing;

/// <summary>Runs a test once without a failure, and then once for each failure at each of the service's first requests.</summary>
public static class NomadSweep
{
    /// <summary>Runs a sweep. Each run has a new server with a manual clock, and several runs are in progress at a time.</summary>
    /// <remarks>
    /// A warning or a hint fails its run, unless the test calls <c>Warnings.ShouldBeEmptyAsync</c> for that cluster.
    /// Under NUnit, each run has a separate result. A failed assertion fails that run, even if its exception is caught. The test itself
    /// fails only if the sweep fails.
    /// </remarks>
    /// <param name="test">An ordinary test body. It must create all that it changes, because it runs many times.</param>
    /// <param name="configure">Changes the options.</param>
    /// <param name="cancellationToken">A token that cancels the sweep.</param>
    /// <exception cref="NomadAssertionException">
    /// A run has failed, or no run has passed, or one has not passed with <see cref="SweepOptions.RequireAll"/>. The message is the
    /// report, and the inner exception is that of the first failure.
    /// </exception>
    /// <exception cref="ArgumentException">An option is not valid.</exception>
    public static async Task<SweepResult> RunAsync(
        Func<SweepRun, Task> test, Action<SweepOptions>? configure = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(test);
        var options = new SweepOptions();
        configure?.Invoke(options);
        options.Validate();
        var terms = new SweepTerms(
            HowToRepeat: run => options.RealTime
                ? $"NomadSweep.RunAsync(…, o => (o.Only, o.RealTime) = (\"{run}\", true))"
                : $"NomadSweep.RunAsync(…, o => o.Only = \"{run}\")",
            HowToMoveTheClock: "Let the service work inside Clock.RunAsync, Clock.RunForAsync or Clock.RunUntilAsync.",
            NotRequireAll: $"{nameof(options.RequireAll)} = false",
            RealTime: $"the option {nameof(options.RealTime)}",
            StreamFailures: $"{nameof(options.Failures)} = [\"default\", \"cut\", \"closed\"]",
            OneAtATime: $"{nameof(options.ParallelRuns)} = 1");
        var runner = new SweepRunner(test, options, terms);
        var setup = new SweepSetup(terms)
        {
            Only = options.Only,
            RunTimeout = options.RunTimeout ?? (Debugger.IsAttached ? Timeout.InfiniteTimeSpan : null),
            RequireAll = options.RequireAll,
            RealTime = options.RealTime,
            ParallelRuns = options.ParallelRuns,
            Progress = runner.ShowProgress,
        };
        var loop = new SweepLoop(setup, (order, stop) => NUnitIsolation.RunAsync(() => runner.RunAsync(order, stop)));
        if (await loop.RunAsync(cancellationToken) is { } refusal)
        {
            throw new NomadAssertionException(refusal.ReplaceLineEndings(), loop.CleanException);
        }

        var report = loop.Report!;
        return report.HasPassed
            ? new SweepResult(report)
            : throw new NomadAssertionException(report.ToString(), report.FirstException);
    }
}
