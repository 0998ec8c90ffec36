using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Nodes;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Scripts;

/// <summary>
/// All that <c>exec --script</c> needs of a cluster. The caller keeps the baseline, because a restart replaces the cluster's services.
/// </summary>
internal sealed class ScriptService(
    StateStore store, NodeAgentStates agents, RunHistory history, ClockDriver driver, ServerSweep sweep, SeedStart seed, ScriptTime time)
{
    private static readonly TimeSpan Aftermath = TimeSpan.FromMinutes(5);

    public ScriptTime Time => time;

    /// <summary>Advances the clock until the seed's jobs run.</summary>
    public Task StartSeedAsync() => seed.CompleteAsync();

    /// <summary>Lets the seed's jobs start. The history begins after that.</summary>
    public async Task<ScriptBaseline> BeginAsync()
    {
        await seed.CompleteAsync();
        await history.ClearAsync();
        return new ScriptBaseline(store.Current, agents);
    }

    /// <summary>Lets five minutes pass after one start of the script, and returns what the cluster shows.</summary>
    /// <param name="baseline">The result of <see cref="BeginAsync"/>.</param>
    /// <param name="code">The script's exit code.</param>
    /// <param name="atExit">The state at its exit.</param>
    public async Task<ScriptEnd> EndAsync(ScriptBaseline baseline, int code, Snapshot atExit)
    {
        // A second start must not reach a point that this one has missed. No client is left that needs real time.
        sweep.EndPlan();
        driver.Clock.Pace.End();
        await driver.AdvanceAsync(Aftermath, CancellationToken.None);
        var past = history.Read();
        return new ScriptEnd(code, baseline.PictureOf(store.Current, agents))
        {
            HasChanged = baseline.HasChanged(past, agents),
            OpenDrains = baseline.OpenDrainsIn(atExit),
            LowestRunning = baseline.LowestRunningIn(past),
            Counts = baseline.CountsIn(store.Current),
            HasScaled = baseline.HasScaled(store.Current),
            NodesWorkedOn = baseline.NodesWorkedOn(store.Current, past, agents),
            UnmetChecks = sweep.Checks?.Unmet ?? [],
        };
    }

    public ScriptSummary Summarize(ScriptBaseline baseline) => ScriptSummary.Of(store.Current, agents, history.Read(), baseline);
}
