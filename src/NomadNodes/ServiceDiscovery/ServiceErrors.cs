using NomadNodes.Errors;

namespace NomadNodes.ServiceDiscovery;

/// <summary>The errors of the endpoints of services.</summary>
internal static class ServiceErrors
{
    public static readonly ApiError MissingName = new(400, "missing service name");

    public static readonly ApiError MissingId = new(400, "missing service id");

    public static readonly ApiError InvalidPath = new(400, "invalid URI");

    public static readonly ApiError NotFoundOnDelete = new(500, "service registration not found");

    public static readonly ApiError AllocationNotFound = new(404, "allocation not found");

    public static readonly ApiError BadChoice =
        new(400, "failed to choose services: Parameter for choose must be in form '<number>|<key>'");

    public static ApiError AllocationLookupFailed(string reason) => new(500, "alloc lookup failed: index error: " + reason);
}
