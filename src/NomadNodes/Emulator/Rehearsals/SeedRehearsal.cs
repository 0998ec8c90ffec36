using NomadNodes.Deployments;
using NomadNodes.Emulator.Binding;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Rehearses a drain of a seed that was just loaded, before any time passes.</summary>
internal sealed class SeedRehearsal(
    StateStore store, StepGate gate, DeploymentWriteService deployments, ClockDriver driver, RehearsalSeries series)
{
    public const string IgnoreSystemOption = "--ignore-system";

    private static readonly TimeSpan AfterDeadlines = TimeSpan.FromHours(24);

    /// <summary>
    /// Gets the settings with which the seed must be loaded. Its jobs without allocations then start at once, and always in the same way.
    /// </summary>
    public static SimulationSettings Loading { get; } =
        new() { Seed = 0, Realistic = false, StartDelay = TimeSpan.Zero, HealthyDelay = TimeSpan.Zero };

    /// <summary>Gets the time at which the last drain of the seed began, or null if it has none.</summary>
    public DateTimeOffset? LastDrainStart => Drains.Max(drain => (DateTimeOffset?)drain.StartedAt.ToDateTimeOffset());

    private IEnumerable<DrainStrategy> Drains =>
        Tables.RecordsOf(store.Current.Nodes).Select(node => node.DrainStrategy).OfType<DrainStrategy>();

    /// <param name="request">A valid request. Its Longest is set so that the rehearsal outlasts all deadlines.</param>
    /// <param name="batchDuration">The length of batch work without a run_for, or null if it is unknown.</param>
    /// <param name="progress">Receives a line when a run begins.</param>
    public async Task<Outcome<RehearsalReport>> RunAsync(
        RehearseRequest request, TimeSpan? batchDuration, IProgress<string> progress, CancellationToken cancellation)
    {
        await CompleteDeploymentsAsync(cancellation);
        var longest = DueTime.Delay(Drains.Select(drain => drain.Deadline).Append(request.DeadlineNanoseconds).Max()) + AfterDeadlines;
        request.Longest = DurationText.Of(longest < ClockDriver.Longest ? longest : ClockDriver.Longest);
        var options = new RehearsalOptions(new SimulationSettings { BatchDuration = batchDuration }, IgnoreSystemOption, progress);
        return await series.RunAsync(request, options, cancellation);
    }

    // By itself, a deployment notices its healthy allocations a second later, when the drains would already move them.
    private async Task CompleteDeploymentsAsync(CancellationToken cancellation)
    {
        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
        using (await gate.EnterAsync(cancellation))
        {
            foreach (var deployment in Tables.RecordsOf(store.Current.Deployments))
            {
                await deployments.WriteAsync(UuidKey.Of(deployment.ID), DeploymentStep.Continue);
            }
        }

        await driver.AdvanceAsync(TimeSpan.Zero, cancellation);
    }
}
