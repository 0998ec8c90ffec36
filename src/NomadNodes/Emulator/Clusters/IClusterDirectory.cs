using NomadNodes.Emulator.Replacements;
using NomadNodes.Errors;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Clusters;

/// <summary>Manages the clusters of a server besides the default cluster.</summary>
internal interface IClusterDirectory
{
    /// <summary>What follows the name of a cluster in its host name.</summary>
    const string HostSuffix = ".localhost";

    /// <summary>Gets the sorted names.</summary>
    IReadOnlyList<string> Names { get; }

    /// <summary>Gets the address of a cluster.</summary>
    Uri AddressOf(string name);

    /// <summary>Gets the address of a cluster's separate port, or null if it has none.</summary>
    Uri? PortAddressOf(string name);

    /// <summary>Creates a cluster, which is ready when the task completes.</summary>
    /// <param name="name">The name of the cluster.</param>
    /// <param name="options">The options of the cluster.</param>
    /// <param name="host">The name by which the client reached the server.</param>
    /// <exception cref="Settings.SettingsException">The seed is not valid.</exception>
    Task<Outcome<Uri>> AddAsync(string name, NewClusterOptions options, string host);

    /// <summary>
    /// Removes a cluster after ending its blocking queries and event streams. If the request was sent to the same cluster, its response is
    /// sent first.
    /// </summary>
    /// <param name="name">The name of the cluster.</param>
    /// <param name="caller">The cluster to which the request was sent.</param>
    Task<ApiError?> RemoveAsync(string name, ClusterName caller);
}
