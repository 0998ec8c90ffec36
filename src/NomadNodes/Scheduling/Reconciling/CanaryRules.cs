using NomadNodes.Model;

namespace NomadNodes.Scheduling;

internal static class CanaryRules
{
    /// <summary>Gets the canaries of the current deployment that wait for their promotion.</summary>
    internal static List<Allocation> Of(IEnumerable<Allocation> allocs, DeploymentPlan deployments, TaskGroup group)
    {
        if (deployments.CurrentId is not { } current || !deployments.AwaitsPromotion(group.Name))
        {
            return [];
        }

        return [.. allocs.Where(alloc => alloc.DeploymentStatus is { Canary: true } && alloc.DeploymentID == current)];
    }

    /// <summary>Gets whether the allocation is a canary that was never promoted and whose deployment has failed or was replaced.</summary>
    internal static bool IsStale(Allocation alloc, DeploymentPlan deployments, ISchedulerState state)
    {
        if (alloc.DeploymentStatus is not { Canary: true })
        {
            return false;
        }

        if (alloc.DeploymentID == deployments.CurrentId)
        {
            return deployments.HasFailed;
        }

        var latest = state.LatestDeployment(alloc.Namespace, alloc.JobID);
        return latest?.ID != alloc.DeploymentID || latest.TaskGroups?.GetValueOrDefault(alloc.TaskGroup) is { Promoted: false };
    }
}
