using System.Text;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Namespaces;

/// <summary>Validates the request for a namespace and converts it to the stored record.</summary>
internal static class NamespaceRules
{
    // The length in bytes of UTF-8.
    private const int LongestDescription = 256;

    /// <summary>Returns null if the namespace is valid. The quota is checked later.</summary>
    public static ApiError? Check(NamespaceRequest request, bool isEnterprise)
    {
        var errors = new List<string>();
        if (!NamespaceName.IsValid(request.Name))
        {
            errors.Add(NamespaceErrors.InvalidName(request.Name));
        }

        if (Encoding.UTF8.GetByteCount(request.Description) > LongestDescription)
        {
            errors.Add(NamespaceErrors.LongDescription(LongestDescription));
        }

        if (request.NodePoolConfiguration is { } pools
            && (isEnterprise ? ErrorOf(Read(pools)) : NamespaceErrors.PoolsUnlicensed) is { } error)
        {
            errors.Add(NamespaceErrors.InvalidPools(error));
        }

        if (request.VaultConfiguration is not null)
        {
            errors.Add(NamespaceErrors.VaultUnlicensed);
        }

        if (request.ConsulConfiguration is not null)
        {
            errors.Add(NamespaceErrors.ConsulUnlicensed);
        }

        return errors.Count > 0 ? NamespaceErrors.Invalid(request.Name, errors) : null;
    }

    /// <summary>Returns null if the configuration is valid. Tools send an empty list for Denied if it is not set.</summary>
    public static string? ErrorOf(NamespaceNodePoolConfiguration? pools) => pools switch
    {
        { Allowed: not null, Denied.Count: > 0 } => NamespaceErrors.AllowedAndDenied,
        { Default: var name } when !NodePoolName.IsValid(name) => NamespaceErrors.InvalidDefaultPool(name),
        _ => null,
    };

    public static Namespace Read(NamespaceRequest request) => new Namespace
    {
        Name = request.Name,
        Description = request.Description,
        Capabilities = request.Capabilities is { } capabilities ? Read(capabilities) : null,
        NodePoolConfiguration = request.NodePoolConfiguration is { } pools ? Read(pools) : null,
        Meta = request.Meta,
        RequiredExtraClaims = request.RequiredExtraClaims,
        OptionalExtraClaims = request.OptionalExtraClaims,
    }.WithHash();

    private static NamespaceNodePoolConfiguration Read(NamespaceNodePoolConfigurationRequest request) =>
        new() { Default = request.Default, Allowed = request.Allowed, Denied = request.Denied };

    private static NamespaceCapabilities Read(NamespaceCapabilitiesRequest request) => new()
    {
        EnabledTaskDrivers = request.EnabledTaskDrivers,
        DisabledTaskDrivers = request.DisabledTaskDrivers,
        EnabledNetworkModes = request.EnabledNetworkModes,
        DisabledNetworkModes = request.DisabledNetworkModes,
    };
}
