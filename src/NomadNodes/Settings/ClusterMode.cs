using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>The options of a cluster that a reset can change.</summary>
internal sealed record ClusterMode(SimulationMode Simulation, Edition Edition, bool Acl)
{
    public EmulatedVersion Version { get; init; } = EmulatedVersion.Default;

    public bool UseJobTimes { get; init; }

    public static ClusterMode From(ServerSettings settings) => new(settings.Simulation.Mode, settings.Edition, settings.Acl.Enabled)
    {
        Version = EmulatedVersion.Parse(settings.NomadVersion)!,
        UseJobTimes = settings.Simulation.UseJobTimes,
    };
}

/// <summary>The options of a cluster that are in effect: those of its settings, of its last reset, or of a restored snapshot.</summary>
internal sealed class CurrentMode(ServerSettings settings)
{
    public ClusterMode Value { get; set; } = ClusterMode.From(settings);

    public bool IsEnterprise => Value.Edition is Edition.Enterprise;

    public ApiVersion ApiVersion => Value.Version.Api;

    /// <summary>Gets the settings of the cluster with the version that its agent reports.</summary>
    public ServerSettings Settings => settings.Reporting(Value.Version);
}
