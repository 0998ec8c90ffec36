using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Resets a cluster to its seed.</summary>
/// <param name="store">The state to replace.</param>
/// <param name="gate">Pauses the simulation during the reset.</param>
/// <param name="agents">The states of the agents, which are discarded.</param>
/// <param name="settings">The settings of the server, which a reset restores.</param>
/// <param name="random">The generator of IDs, which starts again.</param>
/// <param name="clock">The clock, which a reset restores.</param>
/// <param name="seeds">The available seeds.</param>
internal sealed class ClusterResets(
    StateStore store,
    StepGate gate,
    NodeAgentStates agents,
    ServerSettings settings,
    SeededRandom random,
    IResettableClock clock,
    SeedCatalog seeds,
    CurrentMode mode,
    FaultRules faults,
    ConditionChanges condition,
    RequestJournal journal)
{
    /// <summary>
    /// Resets the cluster. Options that are null have the values of the server's settings. Returns the index of the new state.
    /// </summary>
    /// <exception cref="InvalidOperationException">The seed does not exist or is not valid.</exception>
    public Task<ulong> ResetAsync(ModeOverrides overrides)
    {
        var errors = new DocumentErrors();
        return ResetAsync(overrides, ReadSeed(overrides.Seed, errors) ?? throw new InvalidOperationException(string.Join(' ', errors)));
    }

    /// <summary>Gets the names of the seeds that a reset can choose.</summary>
    public IReadOnlyList<string> SeedNames => SeedFiles.NamesFor(settings);

    /// <summary>Gets the seed of a reset that names none.</summary>
    public string DefaultSeed => settings.Seed;

    /// <summary>Reads the seed for a reset.</summary>
    /// <param name="name">The name of the seed, or null for the seed of the server's settings.</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <returns>The seed, or null if there are errors.</returns>
    public StateDocument? ReadSeed(string? name, DocumentErrors errors)
    {
        var wanted = name ?? settings.Seed;
        seeds.WarnOfHiddenFiles(wanted, errors);
        return seeds.Read(wanted, errors);
    }

    /// <summary>Resets the cluster with a seed that was already read.</summary>
    public async Task<ulong> ResetAsync(ModeOverrides overrides, StateDocument seed)
    {
        using var pause = await gate.EnterAsync();
        var next = overrides.ApplyTo(ClusterMode.From(settings));
        try
        {
            var snapshot = await store.ReplaceAsync((previous, _) => Begin(seed, previous, next.Version), published: () =>
            {
                clock.Reset();
                agents.Clear();
                mode.Value = next;
                faults.Reset();
                condition.Reset();
                journal.Clear();
            });
            return snapshot.Index;
        }
        catch
        {
            // The old state is kept, so the IDs that were generated for the new one must not be generated again.
            random.BeginAt(store.Current.Index);
            throw;
        }
    }

    private Snapshot Begin(StateDocument seed, Snapshot previous, EmulatedVersion version)
    {
        random.BeginAt(seed.Index ?? 0);
        // At a start, these IDs are generated first. The server keeps its identity, but the following IDs must be the same as after a
        // start.
        if (seed.Index is null)
        {
            _ = ClusterIdentity.Create(random.NewId);
        }

        return SeededState.Create(
            seed, previous, clock.ResetTime(), random.NewId, settings.Reporting(version), settings.AgentFile.Scheduler);
    }
}

/// <summary>The options of a reset, which apply until the next one. Null stands for the value in the server's settings.</summary>
internal sealed record ModeOverrides(string? Seed = null, SimulationMode? Simulation = null, Edition? Edition = null, bool? Acl = null)
{
    public EmulatedVersion? Version { get; init; }

    public bool? UseJobTimes { get; init; }

    public ClusterMode ApplyTo(ClusterMode mode) => new(Simulation ?? mode.Simulation, Edition ?? mode.Edition, Acl ?? mode.Acl)
    {
        Version = Version ?? mode.Version,
        UseJobTimes = UseJobTimes ?? mode.UseJobTimes,
    };
}

/// <summary>The options of a new cluster. Null stands for the value in the server's settings.</summary>
/// <param name="Mode">The options that a reset can also change.</param>
/// <param name="Clock">The mode of the clock.</param>
/// <param name="Scale">The speed of a scaled clock as a multiple of real time.</param>
/// <param name="Start">The time at which a manual clock starts.</param>
/// <param name="Port">The cluster's separate port. 0 stands for any free port, and null for none.</param>
internal sealed record NewClusterOptions(
    ModeOverrides Mode, ClockMode? Clock = null, double? Scale = null, DateTimeOffset? Start = null, int? Port = null)
{
    /// <summary>Creates the settings of the cluster, which is always in memory.</summary>
    public ServerSettings ApplyTo(ServerSettings server) => server with
    {
        Data = server.Data with { Directory = "" },
        Seed = Mode.Seed ?? server.Seed,
        Edition = Mode.Edition ?? server.Edition,
        NomadVersion = Mode.Version?.Text ?? server.NomadVersion,
        Acl = server.Acl with { Enabled = Mode.Acl ?? server.Acl.Enabled },
        Simulation = server.Simulation with
        {
            Mode = Mode.Simulation ?? server.Simulation.Mode,
            UseJobTimes = Mode.UseJobTimes ?? server.Simulation.UseJobTimes,
        },
        Clock = server.Clock with
        {
            Mode = Clock ?? server.Clock.Mode,
            Scale = Scale ?? server.Clock.Scale,
            Start = Start ?? server.Clock.Start,
        },
    };
}
