using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>The options of a cluster that a reset can change.</summary>
internal sealed record ClusterMode(SimulationMode Simulation, Edition Edition, bool Acl)
{
    public EmulatedVersion Version { get; init; } = EmulatedVersion.Default;

    /// <summary>Gets the option as it was stated. <see cref="CurrentMode.UseJobTimes"/> has its effect.</summary>
    public bool UseJobTimes { get; init; }

    public bool Realistic { get; init; }

    public static ClusterMode From(ServerSettings settings) => new(settings.Simulation.Mode, settings.Edition, settings.Acl.Enabled)
    {
        Version = EmulatedVersion.Parse(settings.NomadVersion)!,
        UseJobTimes = settings.Simulation.UseJobTimes,
        Realistic = settings.Simulation.Realistic,
    };
}

/// <summary>The options of a cluster that are in effect: those of its settings, of its last reset, or of a restored snapshot.</summary>
internal sealed class CurrentMode(ServerSettings settings)
{
    // Nomad: real clients take 3 to 9 seconds, and mostly 6 to 8.
    private static readonly TimeSpan RealMetaDelay = TimeSpan.FromSeconds(7);

    public ClusterMode Value { get; set; } = ClusterMode.From(settings);

    public bool IsEnterprise => Value.Edition is Edition.Enterprise;

    public ApiVersion ApiVersion => Value.Version.Api;

    public bool UseJobTimes => Value.UseJobTimes || Value.Realistic;

    public bool RejoinAfterPurge => settings.Simulation.RejoinAfterPurge || Value.Realistic;

    public TimeSpan MetaDelay => settings.Simulation.MetaDelay ?? (Value.Realistic ? RealMetaDelay : TimeSpan.Zero);

    /// <summary>Gets the settings of the cluster with the version that its agent reports.</summary>
    public ServerSettings Settings => settings.Reporting(Value.Version);
}
