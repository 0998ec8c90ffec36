using Microsoft.Extensions.Logging;
using NomadNodes.Emulator;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Storage;

namespace NomadNodes.Hosting;

/// <summary>An emulated cluster: its state and all components that use it. Clusters do not share anything that changes.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly SimulationLoop _simulation;
    private readonly LocalClient? _localClient;
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Cluster(
        ServerSettings settings,
        StateStore store,
        SimulatedClock clock,
        SeededRandom random,
        TimeProvider time,
        TimeProvider? followed,
        ILoggerFactory logs,
        SeedCatalog seeds)
    {
        Store = store;
        Blocking = new BlockingQuery(store.Watches, settings.Clock.Waits is ClockWaits.Virtual ? clock : time, random.NewRandom());
        Services = new ClusterServices(store, Blocking, settings, clock, clock, random, logs, seeds);
        _localClient = settings.Client.Enabled ? new LocalClient(settings, logs.CreateLogger("client")) : null;
        _simulation = new SimulationLoop(
            SimulationComponents.All(settings.Simulation, _localClient), store, Services, clock, time, logs.CreateLogger<SimulationLoop>());
        Traffic = new Traffic(
            new RequestJournal(settings.Journal.Capacity, time),
            new FaultRules(random.Fraction, time),
            Services.Callers.AccessorOf,
            new UrlSecrets(Services.Callers.IsSecret));
        Services.Emulator.Resets.Done = Traffic.Reset;
        Services.Nodes.AgentStates.Changed = _simulation.OnAgentChanged;
        Clock = new ClockDriver(clock, _simulation);
        Follower = followed is null ? null : new ClockFollower(followed, Clock);
    }

    public StateStore Store { get; }

    public BlockingQuery Blocking { get; }

    public ClusterServices Services { get; }

    public ClockDriver Clock { get; }

    /// <summary>Gets whether the state was created from the seed at this start. If not, it was loaded from the data directory.</summary>
    public bool IsFromSeed { get; private init; }

    /// <summary>Gets the request journal and the fault rules.</summary>
    public Traffic Traffic { get; }

    /// <summary>Opens the state. A new state is created from the seed.</summary>
    /// <param name="settings">The validated settings.</param>
    /// <param name="time">The source of real time, which the cluster's clock uses.</param>
    /// <param name="streamTime">The source of time for the heartbeats of event streams.</param>
    /// <param name="seeds">The available seeds.</param>
    /// <param name="logs">The loggers of the components.</param>
    /// <param name="followed">The provider of the cluster's time, or null to use the clock of the settings.</param>
    /// <exception cref="StorageException">The data directory cannot be used.</exception>
    /// <exception cref="SettingsException">The seed is not valid.</exception>
    public static async Task<Cluster> OpenAsync(
        ServerSettings settings,
        TimeProvider time,
        TimeProvider streamTime,
        SeedCatalog seeds,
        ILoggerFactory logs,
        TimeProvider? followed = null)
    {
        var clock = new SimulatedClock(settings.Clock, time, followed);
        var random = new SeededRandom(settings.Simulation.Seed);
        var store = OpenStore(settings, clock, streamTime, random, seeds, logs, out var isNew);
        var cluster = new Cluster(settings, store, clock, random, time, followed, logs, seeds) { IsFromSeed = isNew };
        try
        {
            await cluster.StartSimulationAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Gets a task that completes when the start is complete. With a manual clock, requests wait for it.</summary>
    public Task Started => _started.Task;

    /// <summary>Starts the components that need the address of the server.</summary>
    public async Task OnListeningAsync(Uri address)
    {
        if (_localClient is { } node)
        {
            _simulation.Post(() => node.SetAddress(address));
        }

        await SettleAsync(CancellationToken.None);
        _started.TrySetResult();
    }

    /// <summary>
    /// With a manual clock, waits until the simulation has nothing left to do at the current time, so that the results do not depend on
    /// the speed of the machine. Never fails: the simulation logs and repeats a write that could not be saved.
    /// </summary>
    public async Task SettleAsync(CancellationToken cancellation)
    {
        if (Clock.Clock.Mode is not ClockMode.Manual)
        {
            return;
        }

        try
        {
            await Store.WaitForWritesAsync();
            await _simulation.SettleAsync(cancellation);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
        }
    }

    /// <summary>Gets what advances the cluster to the time of another provider before each request, or null if it follows none.</summary>
    public ClockFollower? Follower { get; }

    /// <summary>Ends all blocking queries and event streams, and prevents new ones, because the server is stopping.</summary>
    public void EndWaits()
    {
        Follower?.Dispose();
        _started.TrySetResult();
        Traffic.EndWaits();
        _simulation.Stop();
        Store.EndWaits();
        Services.EndWaits();
    }

    public async ValueTask DisposeAsync()
    {
        Follower?.Dispose();
        _simulation.Stop();
        Store.Dispose();
        await _simulation.DisposeAsync();
        Store.Events.Dispose();
        Services.Dispose();
        Clock.Dispose();
    }

    private async Task StartSimulationAsync()
    {
        await Store.ObserveAsync(new CommitObservers(Services.Nodes.AgentStates, _simulation));
        _simulation.Start();
    }

    private static StateStore OpenStore(
        ServerSettings settings,
        TimeProvider clock,
        TimeProvider streamTime,
        SeededRandom random,
        SeedCatalog seeds,
        ILoggerFactory logs,
        out bool isNew)
    {
        var storage = OpenStorage(settings.Data, logs);
        try
        {
            var events = new EventLog(settings.Events.BufferSize, streamTime);
            var store = StateStore.Open(
                storage,
                new WatchRegistry(),
                events,
                clock,
                random.NewId,
                fresh => Seed(fresh, seeds, settings, clock, random, logs),
                out isNew);
            if (!isNew)
            {
                random.BeginAt(store.Current.Index);
            }

            return store;
        }
        catch
        {
            storage.Dispose();
            throw;
        }
    }

    private static Snapshot Seed(
        Snapshot fresh, SeedCatalog seeds, ServerSettings settings, TimeProvider clock, SeededRandom random, ILoggerFactory logs)
    {
        var errors = new DocumentErrors();
        var seed = seeds.Read(settings.Seed, errors) ?? throw new SettingsException(errors);
        SeedCatalog.LogWarnings(errors, logs);
        if (seed.Index is { } index)
        {
            random.BeginAt(index);
        }

        return SeededState.Create(seed, fresh, clock, random.NewId, settings, settings.AgentFile.Scheduler);
    }

    private static IStateStorage OpenStorage(DataSettings data, ILoggerFactory logs)
    {
        if (data.Directory.Length == 0)
        {
            return new MemoryStorage();
        }

        var options = new SqliteStorageOptions(data.Directory) { Synchronous = data.Synchronous };
        return SqliteStorage.Open(options, logs.CreateLogger<SqliteStorage>());
    }
}
