using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Clusters;

/// <summary>The errors of the endpoints that manage clusters.</summary>
internal static class ClusterErrors
{
    public static readonly ApiError Stopping = new(503, "The server is stopping.");

    public static ApiError Exists(string name) => new(409, $"The cluster '{name}' exists already.");

    public static ApiError TooMany(int most) =>
        new(
            409,
            $"The server has {most} clusters besides the default one, which is the limit. "
                + "Delete one with DELETE /_emulator/clusters/:name, or raise Control:MaxClusters.");

    public static ApiError PortInUse(int port, string reason) =>
        new(409, $"Port: the server cannot listen on {port}: {reason}. Use another port, or 0 for any free one.");

    public static ApiError LimitWithoutPort(long ofServer) =>
        new(
            400,
            $"MaxConnectionsPerClient: a cluster without a Port has the value of the server, which is {ofServer}. "
                + "Also set Port, such as to 0 for any free port.");

    public static ApiError OtherPort(string name, string other) =>
        new(
            400,
            $"This port belongs to the cluster '{name}', but the header X-Emulator-Cluster names '{other}'. "
                + "Send the request to the server's own address.");

    public static ApiError Missing(string name, IReadOnlyCollection<string> names) =>
        new(404, Suggestion.NotFound("cluster", name, names));

    /// <summary>The error for a request that names a cluster that does not exist. Another cluster must not respond in its place.</summary>
    public static ApiError NotFoundAtAddress(string name) =>
        new(
            404,
            $"The cluster '{name}' does not exist. The request names it in its Host header ({name}.localhost) or in X-Emulator-Cluster. "
                + $"Create it with POST /_emulator/clusters/{name}, sent to the server's own address.");
}
