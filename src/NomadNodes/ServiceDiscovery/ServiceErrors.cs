using NomadNodes.Errors;

namespace NomadNodes.ServiceDiscovery;

/// <summary>The errors of the endpoints of services.</summary>
internal static class ServiceErrors
{
    public static readonly ApiError MissingName = new(400, "missing service name");
}
