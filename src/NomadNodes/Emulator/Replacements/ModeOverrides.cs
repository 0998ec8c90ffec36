using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The options of a reset, which apply until the next one. Null stands for the value in the server's settings.</summary>
internal sealed record ModeOverrides(string? Seed = null, SimulationMode? Simulation = null, Edition? Edition = null, bool? Acl = null)
{
    public EmulatedVersion? Version { get; init; }

    public bool? UseJobTimes { get; init; }

    public bool? Realistic { get; init; }

    public ClusterMode ApplyTo(ClusterMode mode) => new(Simulation ?? mode.Simulation, Edition ?? mode.Edition, Acl ?? mode.Acl)
    {
        IsEditionStated = Edition is not null || mode.IsEditionStated,
        Version = Version ?? mode.Version,
        UseJobTimes = UseJobTimes ?? mode.UseJobTimes,
        Realistic = Realistic ?? mode.Realistic,
    };
}

/// <summary>The options of a new cluster. Null stands for the value in the server's settings.</summary>
/// <param name="Mode">The options that a reset can also change.</param>
/// <param name="Clock">The mode of the clock.</param>
/// <param name="Scale">The speed of a scaled clock as a multiple of real time.</param>
/// <param name="Start">The time at which a manual clock starts.</param>
/// <param name="Port">The cluster's separate port. 0 stands for any free port, and null for none.</param>
/// <param name="Waits">The time that ends blocking queries.</param>
internal sealed record NewClusterOptions(
    ModeOverrides Mode,
    ClockMode? Clock = null,
    double? Scale = null,
    DateTimeOffset? Start = null,
    int? Port = null,
    ClockWaits? Waits = null)
{
    /// <summary>Gets the limit of connections from one address to the cluster's port.</summary>
    public long? MaxConnectionsPerClient { get; init; }

    /// <summary>Creates the settings of the cluster, which is always in memory.</summary>
    public ServerSettings ApplyTo(ServerSettings server) => server with
    {
        Http = server.Http with { GivenMaxConnectionsPerClient = MaxConnectionsPerClient ?? server.Http.GivenMaxConnectionsPerClient },
        Data = server.Data with { Directory = "" },
        Seed = Mode.Seed ?? server.Seed,
        GivenEdition = Mode.Edition ?? server.GivenEdition,
        NomadVersion = Mode.Version?.Text ?? server.NomadVersion,
        Acl = server.Acl with { Enabled = Mode.Acl ?? server.Acl.Enabled },
        Simulation = server.Simulation with
        {
            Mode = Mode.Simulation ?? server.Simulation.Mode,
            UseJobTimes = Mode.UseJobTimes ?? server.Simulation.UseJobTimes,
            Realistic = Mode.Realistic ?? server.Simulation.Realistic,
        },
        Clock = server.Clock with
        {
            Mode = Clock ?? server.Clock.Mode,
            Scale = Scale ?? server.Clock.Scale,
            Start = Start ?? server.Clock.Start,
            Waits = Waits ?? server.Clock.Waits,
        },
    };
}
