using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Replacements;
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
    private readonly ServiceProvider _root;
    private readonly AsyncServiceScope _scope;

    public SimulationBench(params ISimulationComponent[] components)
        : this(new ServerSettings(), keeps: _ => false, components)
    {
    }

    private SimulationBench(ServerSettings settings, Func<Type, bool> keeps, ISimulationComponent[] more)
    {
        settings = settings with { Seed = "empty" };
        var services = new ServiceCollection()
            .AddLogging()
            .AddNomadServices(new ServerOptions(settings) { Time = RealTime, StreamTime = RealTime })
            .AddScoped(_ => new SimulatedClock(settings.Clock with { Mode = ClockMode.Manual }, RealTime))
            .AddScoped(_ => new SeededRandom(settings.Simulation.Seed ?? 1))
            .AddScoped(_ => StateStore.Open(
                Storage, new WatchRegistry(), Get<EventLog>(), Clock, Get<Func<Guid>>(), seed: null, Get<CurrentMode>(), out var _));
        var others = services.Where(one => one.ServiceType == typeof(ISimulationComponent) && !keeps(one.ImplementationType!)).ToList();
        others.ForEach(other => services.Remove(other));
        Array.ForEach(more, component => services.AddSingleton(component));
        _root = services.BuildServiceProvider(validateScopes: true);
        _scope = _root.CreateAsyncScope();
        Get<ClusterOptionsAccessor>().Value = new ClusterOptions("", settings);
    }

    public ManualTimeProvider RealTime { get; } = new();

    public HeldStorage Storage { get; } = new();

    public IServiceProvider Services => _scope.ServiceProvider;

    public SimulatedClock Clock => Get<SimulatedClock>();

    public StateStore Store => field ??= Get<StateStore>();

    public SimulationLoop Loop => field ??= Get<SimulationLoop>();

    public ClockDriver Driver => Get<ClockDriver>();

    /// <summary>Creates a cluster with one of the server's components.</summary>
    public static SimulationBench With<TComponent>(ServerSettings settings) => new(settings, type => type == typeof(TComponent), []);

    /// <summary>Creates a cluster with all components of the server, and further ones after them.</summary>
    public static SimulationBench WithAll(ServerSettings settings, params ISimulationComponent[] more) => new(settings, _ => true, more);

    public T Get<T>()
        where T : notnull => Services.GetRequiredService<T>();

    /// <summary>Starts the loop. Earlier writes are part of the initial state.</summary>
    public ValueTask InitializeAsync()
    {
        Get<ClusterLifecycle>().StartSimulation();
        return ValueTask.CompletedTask;
    }

    /// <summary>Advances the clock and completes all work that is due.</summary>
    public async Task AdvanceAsync(TimeSpan by)
    {
        var outcome = await Driver.AdvanceAsync(by, default).WaitAsync(Timeouts.Long);
        Assert.Null(outcome.Error);
    }

    public Task<ulong> ResetAsync() => Get<StateReplacer>().ResetAsync(new ModeOverrides(), new StateDocument());

    public Task SettleAsync() => Loop.SettleAsync(default).WaitAsync(Timeouts.Long);

    public async ValueTask DisposeAsync()
    {
        await _scope.DisposeAsync();
        await _root.DisposeAsync();
    }
}
