using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Namespaces;

/// <summary>The errors of the endpoints of namespaces. Nomad: most of them have no status code, which becomes 500.</summary>
internal static class NamespaceErrors
{
    public const string PoolsUnlicensed = "Node Pools Governance is unlicensed.";

    public const string AllowedAndDenied = "allowed and denied node pools cannot be used together";
    public const string VaultUnlicensed = "invalid vault configuration: Multi-Cluster Vault is unlicensed.";
    public const string ConsulUnlicensed = "invalid consul configuration: Multi-Cluster Consul is unlicensed.";

    public static readonly ApiError NotFound = new(404, "Namespace not found");

    public static readonly ApiError MissingName = new(400, "Missing Namespace Name");

    public static readonly ApiError PathMismatch = new(400, "Namespace name does not match request path");

    public static readonly ApiError MissingOnDelete = new(500, "namespace not found");

    public static readonly ApiError DefaultDeleted = new(500, "can not delete default namespace");

    public static ApiError Invalid(string name, IReadOnlyList<string> errors) =>
        new(500, $"Invalid namespace {GoText.Quote(name)}: {MultiError.Text(errors)}");

    public static string InvalidName(string name) => $"invalid name {GoText.Quote(name)}. Must match regex {NamespaceName.Pattern}";

    public static string InvalidPools(string reason) => "invalid node pool configuration: " + reason;

    public static string InvalidDefaultPool(string name) =>
        $"invalid default node pool {GoText.Quote(name)}, must match regex {NodePoolName.Pattern}";

    public static string LongDescription(int limit) => $"description longer than {limit}";

    public static ApiError NoQuota(string name, string quota) =>
        new(500, $"namespace {GoText.Quote(name)} using non-existent quota {GoText.Quote(quota)}");

    /// <param name="uses">
    /// The results of <see cref="HasJobs"/>, <see cref="HasAllocations"/> and <see cref="HasVariables"/>, in this order.
    /// </param>
    public static ApiError InUse(IReadOnlyList<string> uses) => new(500, MultiError.Text(uses));

    public static string HasJobs(string name, string region) =>
        $"namespace {GoText.Quote(name)} has non-terminal jobs in regions: [{region}]";

    public static string HasVariables(string name, string region) =>
        $"namespace {GoText.Quote(name)} has variables associated with it in regions: [{region}]";

    public static string HasAllocations(string name, string region) =>
        $"namespace {GoText.Quote(name)} has non-terminal allocations in regions: [{region}]";
}
