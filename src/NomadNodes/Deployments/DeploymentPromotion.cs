using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Deployments;

/// <summary>Makes the canaries of a deployment ordinary allocations, so that the scheduler replaces the old ones.</summary>
internal static class DeploymentPromotion
{
    /// <summary>Promotes groups at the last index of the write.</summary>
    /// <param name="write">The write.</param>
    /// <param name="deployment">The stored deployment.</param>
    /// <param name="isPromoted">Selects the groups.</param>
    public static void Apply(WriteTransaction write, Deployment deployment, Func<string, bool> isPromoted)
    {
        var groups = new SortedDictionary<string, DeploymentState>(StringComparer.Ordinal);
        foreach (var (name, state) in deployment.TaskGroups!)
        {
            // Nomad: a group without canaries is promoted, too, and each promotion gives the group new time for its progress.
            groups[name] = isPromoted(name) ? state.WithDeadlineRenewed(write.Now) with { Promoted = true } : state;
        }

        var keepsDescription = deployment.Status == DeploymentStatus.Paused || groups.Values.Any(static state => state.AwaitsPromotion);
        var stored = deployment with
        {
            TaskGroups = groups,
            StatusDescription = keepsDescription ? deployment.StatusDescription : DeploymentStatus.RunningDescription,
            ModifyIndex = write.Index,
            // Nomad: a promotion clears the time until the next change.
            ModifyTime = 0,
        };
        write.Deployments.Put(stored, write.Index);
        write.Events.Deployment(EventType.DeploymentPromotion, stored);
        // Nomad: a canary that was stopped or lost stays a canary.
        foreach (var alloc in write.AllocsOfJob(new JobKey(deployment.Namespace, deployment.JobID)).Where(alloc => !alloc.IsServerTerminal))
        {
            if (alloc.DeploymentID == deployment.ID && alloc.DeploymentStatus is { Canary: true } status && isPromoted(alloc.TaskGroup))
            {
                Promote(write, alloc, status);
            }
        }
    }

    private static void Promote(WriteTransaction write, Allocation alloc, AllocDeploymentStatus status)
    {
        var promoted = alloc with
        {
            DeploymentStatus = status with { Canary = false, ModifyIndex = write.Index },
            ModifyIndex = write.Index,
            ModifyTime = write.Now.ToUnixNanoseconds(),
        };
        write.Allocs.Put(promoted, write.Index);
        write.Events.Allocation(EventType.DeploymentPromotion, promoted);
        ServiceRegistrations.Update(write, alloc, promoted);
    }
}
