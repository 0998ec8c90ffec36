using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.NodePools;

/// <summary>The errors of the endpoints of node pools.</summary>
internal static class NodePoolErrors
{
    public static readonly ApiError NotFound = new(404, "node pool not found");

    public static readonly ApiError PathMismatch = new(400, "Node pool name does not match request path");

    public static readonly ApiError EmptyName = new(400, "node pool name is empty");

    public static readonly ApiError PrefixNotAllowed = new(400, "prefix argument not allowed");

    public static readonly ApiError Unlicensed = new(500, "Feature \"Node Pools Governance\" is unlicensed");

    public static ApiError Invalid(string name, IReadOnlyList<string> errors) =>
        new(400, $"invalid node pool {GoText.Quote(name)}: {MultiError.Text(errors)}");

    public static string InvalidName(string name) => $"invalid name {GoText.Quote(name)}, must match regex {NodePoolName.Pattern}";

    public static string LongDescription(int limit) => $"description longer than {limit}";

    /// <summary>This text is not in any recording, because the recorded edition does not support a configuration.</summary>
    public static string InvalidAlgorithm(string algorithm) => $"invalid scheduler algorithm {GoText.Quote(algorithm)}";

    public static ApiError BuiltInModified(string name) => new(400, $"modifying node pool {GoText.Quote(name)} is not allowed");

    public static ApiError BuiltInDeleted(string name) => new(500, $"deleting node pool {GoText.Quote(name)} is not allowed");

    public static ApiError MissingOnDelete(string name) => new(500, $"node pool {name} not found");

    /// <summary>Nomad: an error without a status code, which becomes 500.</summary>
    /// <param name="uses">The results of <see cref="HasJobs"/> and <see cref="HasNodes"/>, in this order.</param>
    public static ApiError InUse(IReadOnlyList<string> uses) => new(500, MultiError.Text(uses));

    public static string HasJobs(string name, string region) =>
        $"node pool {GoText.Quote(name)} has non-terminal jobs in regions: [{region}]";

    public static string HasNodes(string name, string region) => $"node pool {GoText.Quote(name)} has nodes in regions: [{region}]";
}
