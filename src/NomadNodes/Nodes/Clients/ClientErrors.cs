using NomadNodes.Errors;
using NomadNodes.Filtering;

namespace NomadNodes.Nodes;

/// <summary>The errors of the endpoints that Nomad forwards to a node's client.</summary>
internal static class ClientErrors
{
    public static readonly ApiError NodeMissing = new(400, "No local Node and node_id not provided");

    /// <summary>Nomad: the endpoints of identities write this text in another letter case.</summary>
    public static readonly ApiError NodeMissingForIdentity = new(400, "no local Node and node_id not provided");

    public static readonly ApiError NoPath = new(404, "No path to node");

    public static readonly ApiError MetaMissing = new(400, "missing required Meta object");

    public static readonly ApiError MetaKeyEmpty = new(400, "metadata keys must not be empty");

    public static readonly ApiError ResourceNotFound = new(404, "resource not found");

    /// <param name="status">404 for resource usage, 500 for everything else.</param>
    /// <param name="id">The ID as the client sent it.</param>
    public static ApiError UnknownNode(int status, string id) => new(status, "Unknown node " + id);

    public static ApiError UnknownAllocation(string id) => new(404, $"Unknown allocation {GoText.Quote(id)}");

    public static ApiError AllocationLookupFailed(string reason) => new(500, "alloc lookup failed: index error: " + reason);

    public static ApiError MetaKeyInvalid(string key) =>
        new(400, $"{GoText.Quote(key)} is invalid; metadata keys must be valid dotted hcl identifiers");
}
