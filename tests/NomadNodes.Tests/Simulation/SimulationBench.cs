using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// A cluster without HTTP, with a manual clock and only the components under test.
/// </summary>
internal sealed class SimulationBench : IAsyncLifetime
{
    public SimulationBench(params ISimulationComponent[] components)
        : this(new ServerSettings(), components)
    {
    }

    public SimulationBench(ServerSettings settings, params ISimulationComponent[] components)
    {
        Clock = new SimulatedClock(settings.Clock with { Mode = ClockMode.Manual }, RealTime);
        var random = new SeededRandom(settings.Simulation.Seed ?? 1);
        Store = StateStore.Open(Storage, new WatchRegistry(), new EventLog(100, RealTime), Clock, random.NewId, seed: null, out _);
        Services = new ClusterServices(
            Store,
            new BlockingQuery(Store.Watches, RealTime, new Random(1)),
            settings with { Seed = "empty" },
            Clock,
            Clock,
            random,
            NullLoggerFactory.Instance);
        Loop = new SimulationLoop(components, Store, Services, Clock, RealTime, NullLogger.Instance);
        Services.Nodes.AgentStates.Changed = Loop.OnAgentChanged;
        Driver = new ClockDriver(Clock, Loop);
    }

    public ManualTimeProvider RealTime { get; } = new();

    public HeldStorage Storage { get; } = new();

    public SimulatedClock Clock { get; }

    public StateStore Store { get; }

    public ClusterServices Services { get; }

    public SimulationLoop Loop { get; }

    public ClockDriver Driver { get; }

    /// <summary>Starts the loop. Earlier writes are part of the initial state.</summary>
    public async Task InitializeAsync()
    {
        await Store.ObserveAsync(new CommitObservers(Services.Nodes.AgentStates, Loop));
        Loop.Start();
    }

    /// <summary>Advances the clock and completes all work that is due.</summary>
    public async Task AdvanceAsync(TimeSpan by)
    {
        var outcome = await Driver.AdvanceAsync(by, default).WaitAsync(Timeouts.Long);
        Assert.Null(outcome.Error);
    }

    public Task SettleAsync() => Loop.SettleAsync(default).WaitAsync(Timeouts.Long);

    public async Task DisposeAsync()
    {
        Loop.Stop();
        Store.Dispose();
        await Loop.DisposeAsync();
        Store.Events.Dispose();
        Driver.Dispose();
        Clock.Dispose();
    }
}
