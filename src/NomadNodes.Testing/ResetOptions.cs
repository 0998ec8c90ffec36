using NomadNodes.Settings;

namespace NomadNodes.Testing;

/// <summary>Options that replace the settings of the server until the next reset.</summary>
public sealed class ResetOptions
{
    /// <summary>Gets or sets the initial state: <c>empty</c>, <c>demo</c>, or another seed that the server supports.</summary>
    public string? Seed { get; set; }

    /// <summary>Gets or sets whether nodes and clients act automatically.</summary>
    public SimulationMode? Simulation { get; set; }

    /// <inheritdoc cref="NomadServerOptions.UseJobTimes"/>
    public bool? UseJobTimes { get; set; }

    /// <inheritdoc cref="NomadServerOptions.Realistic"/>
    public bool? Realistic { get; set; }

    /// <summary>Gets or sets the edition, which decides whether node pools accept a SchedulerConfiguration.</summary>
    public Edition? Edition { get; set; }

    /// <summary>
    /// Gets or sets the version of Nomad that nodes, node pools and scheduling follow, such as <c>1.9</c> or <c>2.0-macos</c>.
    /// </summary>
    public string? NomadVersion { get; set; }
}
