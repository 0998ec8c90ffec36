using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Nodes;

namespace NomadNodes.Allocations;

/// <summary>The errors of the endpoints of allocations.</summary>
internal static class AllocationErrors
{
    public static readonly ApiError NotFound = new(404, "alloc not found");

    /// <summary>Nomad: the text after the ID in the path is an action, and this action does not exist.</summary>
    public static readonly ApiError NoSuchAction = new(404, "resource not found");

    /// <summary>Nomad: the allocation exists, but the caller may not see it.</summary>
    public static ApiError Unknown(string id) => new(500, $"Unknown allocation {GoText.Quote(id)}");

    /// <summary>Nomad: a write has another text than a read.</summary>
    public static readonly ApiError NotFoundOnStop = new(404, "allocation not found");

    public static ApiError LookupFailed(string reason) => ClientErrors.AllocationLookupFailed(reason);
}
