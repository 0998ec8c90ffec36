using NomadNodes.Settings;

namespace NomadNodes.Testing;

/// <summary>Options of an additional cluster. An option that is null has the value with which the server was started.</summary>
public sealed class ClusterOptions
{
    /// <summary>
    /// Gets or sets the initial state: <c>empty</c> (the default), <c>demo</c>, or another seed that the server supports.
    /// </summary>
    public string? Seed { get; set; } = "empty";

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

    /// <summary>Gets or sets whether requests require ACL tokens. If so, the cluster is bootstrapped and has a management token.</summary>
    public bool? Acl { get; set; }

    /// <summary>
    /// Gets or sets the port of the cluster, or 0 for any free port. By default, a cluster has a port if the server runs in the current
    /// process. Otherwise, clients reach it by name.
    /// </summary>
    public int? Port { get; set; }

    /// <summary>
    /// Gets or sets the number of open connections from one address to the cluster's <see cref="Port"/> after which the next one gets
    /// status 429, or 0 for no limit. Nomad's default is 100.
    /// </summary>
    public int? MaxConnectionsPerClient { get; set; }

    /// <summary>Gets or sets how the cluster's time passes.</summary>
    public ClockMode? Clock { get; set; }

    /// <summary>Gets or sets the speed of a scaled clock as a multiple of real time.</summary>
    public double? ClockScale { get; set; }

    /// <summary>Gets or sets the time at which the cluster's clock starts.</summary>
    public DateTimeOffset? ClockStart { get; set; }
}
