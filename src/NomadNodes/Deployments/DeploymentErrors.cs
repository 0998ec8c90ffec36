using NomadNodes.Errors;
using NomadNodes.Filtering;

namespace NomadNodes.Deployments;

/// <summary>The errors of the endpoints of deployments.</summary>
internal static class DeploymentErrors
{
    public static readonly ApiError NotFound = new(404, "deployment not found");

    /// <summary>Nomad: a write returns another status than a read.</summary>
    public static readonly ApiError Unknown = new(500, "deployment not found");

    public static readonly ApiError NoId = new(400, "DeploymentID must be specified");

    public static readonly ApiError PathMismatch = new(400, "Deployment ID does not match");

    public static readonly ApiError NoAllocations = new(500, "must specify at least one healthy/unhealthy allocation ID");

    public static readonly ApiError Ended = new(500, "can't set health of allocations for a terminal deployment");

    /// <param name="action">The rejected action.</param>
    public static ApiError EndedFor(string action) => new(500, $"can't {action} terminal deployment");

    /// <param name="errors">An error for each group that is not healthy.</param>
    public static ApiError NotHealthy(IReadOnlyList<string> errors) => new(500, MultiError.Text(errors));

    public static string GroupNotHealthy(string group, long healthy, long wanted) =>
        $"Task group {GoText.Quote(group)} has {healthy}/{wanted} healthy allocations";

    public static ApiError UnknownAlloc(string id) => new(500, $"unknown alloc {GoText.Quote(id)}");

    public static ApiError ForeignAlloc(string id, string deploymentId) =>
        new(500, $"alloc {GoText.Quote(id)} is not part of deployment {GoText.Quote(deploymentId)}");

    public static ApiError AllocLookupFailed(string id, string reason) =>
        new(500, $"alloc {GoText.Quote(id)} lookup failed: {PrefixFailed(reason).Text}");

    public static ApiError LookupFailed(string reason) => new(500, "deployment lookup failed: " + PrefixFailed(reason).Text);

    public static ApiError PrefixFailed(string reason) => new(500, "index error: " + reason);
}
