using NomadNodes.Errors;

namespace NomadNodes.ServiceDiscovery;

/// <summary>The errors of the endpoints of services.</summary>
internal static class ServiceErrors
{
    public static readonly ApiError MissingName = new(400, "missing service name");

    public static readonly ApiError MissingId = new(400, "missing service id");

    public static readonly ApiError InvalidPath = new(400, "invalid URI");

    public static readonly ApiError NotFoundOnDelete = new(500, "service registration not found");

    public static readonly ApiError BadChoice =
        new(400, "failed to choose services: Parameter for choose must be in form '<number>|<key>'");
}
