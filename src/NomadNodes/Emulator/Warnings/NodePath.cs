using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Warnings;

/// <summary>The paths of nodes and node pools, as far as they differ in the names that they accept.</summary>
internal enum NodePath
{
    /// <summary>The path concerns neither nodes nor node pools.</summary>
    None,
    NodeList,
    Drain,
    Eligibility,
    Pools,
    PoolJobs,
    Other,
}

internal static class NodePaths
{
    private const string Node = "/v1/node/";
    private const string Pool = "/v1/node/pool/";

    /// <param name="target">The raw request target.</param>
    public static NodePath Of(string target) => RawTarget.Path(target) switch
    {
        "/v1/nodes" => NodePath.NodeList,
        "/v1/node/pools" => NodePath.Pools,
        var path when path.StartsWith(Pool) => path[Pool.Length..] switch
        {
            var rest when rest.EndsWith("/nodes") => NodePath.NodeList,
            var rest when rest.EndsWith("/jobs") => NodePath.PoolJobs,
            _ => NodePath.Pools,
        },
        var path when !path.StartsWith(Node) => NodePath.None,
        var path when path.EndsWith("/drain") => NodePath.Drain,
        var path when path.EndsWith("/eligibility") => NodePath.Eligibility,
        _ => NodePath.Other,
    };

    /// <summary>Gets the node of a path such as /v1/node/:id/drain, or null.</summary>
    /// <param name="target">The raw request target.</param>
    public static UuidKey? NodeOf(string target)
    {
        var path = RawTarget.Path(target);
        if (!path.StartsWith(Node))
        {
            return null;
        }

        var rest = path[Node.Length..];
        var end = rest.IndexOf('/');
        return UuidKey.TryParseCanonical(end < 0 ? rest : rest[..end], out var id) ? id : null;
    }
}
