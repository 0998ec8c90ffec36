using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Deployments;

/// <summary>Sets the health of allocations manually, for groups with the health check <c>manual</c>.</summary>
internal sealed class DeploymentHealth(StateStore store, Func<Guid> newId)
{
    /// <summary>Gets the namespace of a deployment, or null if the deployment does not exist.</summary>
    public string? NamespaceOf(string id) => UuidKey.OfOrNull(id) is { } key ? store.Current.Deployments.Find(key)?.Record.Namespace : null;

    /// <summary>
    /// Nomad: the health, the changes of the deployment and its job, and an evaluation are one write. An unhealthy allocation makes the
    /// deployment fail at once.
    /// </summary>
    public Task<Outcome<DeploymentUpdateResponse>> SetAsync(DeploymentAllocHealthRequest request) =>
        store.WriteAsync<Outcome<DeploymentUpdateResponse>>(write =>
        {
            if (!UuidKey.TryParse(request.DeploymentID, out var key, out var reason))
            {
                return DeploymentErrors.LookupFailed(reason);
            }

            if (key is not { } id
                || write.Deployments.Find(id) is not { } deployment
                || write.Jobs.Find(new JobKey(deployment.Namespace, deployment.JobID)) is not { } job)
            {
                return DeploymentErrors.Unknown;
            }

            if (!deployment.IsActive)
            {
                return DeploymentErrors.Ended;
            }

            var healthy = Find(write, deployment, request.HealthyAllocationIDs);
            var unhealthy = Find(write, deployment, request.UnhealthyAllocationIDs);
            write.NextIndex();
            healthy.ForEach(alloc => Set(write, alloc, isHealthy: true));
            unhealthy.ForEach(alloc => Set(write, alloc, isHealthy: false));
            ulong? reverted = null;
            if (unhealthy.Count > 0)
            {
                var reverts = unhealthy.Exists(alloc => deployment.TaskGroups?.GetValueOrDefault(alloc.TaskGroup)?.AutoRevert == true);
                reverted = DeploymentFailure.Apply(write, write.Deployments.Find(id)!, job, DeploymentStatus.UnhealthyDescription, reverts);
            }

            return new DeploymentUpdateResponse(
                DeploymentEvaluation.Create(write, deployment, newId, EventType.DeploymentAllocHealth),
                write.Index,
                reverted);
        });

    private static List<Allocation> Find(WriteTransaction write, Deployment deployment, IReadOnlyList<string>? ids) =>
    [
        .. (ids ?? []).Select(id => UuidKey.OfOrNull(id) is { } key ? write.Allocs.Find(key) : null)
            .OfType<Allocation>()
            .Where(alloc => alloc.DeploymentID == deployment.ID),
    ];

    private static void Set(WriteTransaction write, Allocation alloc, bool isHealthy)
    {
        var changed = alloc with
        {
            DeploymentStatus = (alloc.DeploymentStatus ?? new AllocDeploymentStatus()) with
            {
                Healthy = isHealthy,
                Timestamp = write.Now,
                ModifyIndex = write.Index,
            },
            ModifyIndex = write.Index,
            ModifyTime = write.Now.ToUnixNanoseconds(),
        };
        write.Allocs.Put(changed, write.Index);
        write.Events.Allocation(EventType.DeploymentAllocHealth, changed);
        HealthCounts.Count(write, alloc, changed);
    }
}
