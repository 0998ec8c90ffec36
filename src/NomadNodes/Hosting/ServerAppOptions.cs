using NomadNodes.Settings;

namespace NomadNodes;

/// <summary>Provides the settings of a server and the objects of the calling program that it uses.</summary>
public sealed class ServerAppOptions
{
    /// <summary>Gets the settings of the server.</summary>
    public required ServerSettings Settings { get; init; }

    /// <summary>
    /// Gets the provider that decides the cluster's time, or null if the settings of the clock do. Timeouts of blocking queries, injected
    /// delays and the server's shutdown always use real time.
    /// </summary>
    public TimeProvider? ClusterTime { get; init; }

    /// <summary>
    /// Gets the delegate that receives the lines of the log, one at a time and from any thread. Null writes them to standard output.
    /// The delegate runs in the execution context of the code that has started the server, and its exceptions are ignored.
    /// </summary>
    public Action<string>? Log { get; init; }
}
