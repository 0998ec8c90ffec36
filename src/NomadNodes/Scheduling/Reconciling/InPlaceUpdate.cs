using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Assigns the latest version of the job to an allocation without a restart.</summary>
internal static class InPlaceUpdate
{
    internal static void Apply(EvaluationRun run, Allocation alloc, DeploymentPlan deployments)
    {
        var updated = alloc with { Job = run.Job, EvalID = run.Eval.ID, AllocatedResources = WithMemoryLimits(run, alloc) };
        if (run.Deployment is { } deployment && deployments.StateOf(alloc.TaskGroup) is not null && alloc.DeploymentID != deployment.ID)
        {
            // The deployment evaluates the health of the allocation again.
            updated = updated with { DeploymentID = deployment.ID, DeploymentStatus = null };
            deployments.Count(updated);
        }

        run.Plan.Update(updated, UpdateReason.InPlace);
    }

    /// <summary>
    /// Nomad: MemoryMaxMB follows the present setting for oversubscription. Resources and TaskResources keep their earlier values.
    /// </summary>
    private static AllocatedResources? WithMemoryLimits(EvaluationRun run, Allocation alloc)
    {
        var resources = alloc.AllocatedResources;
        foreach (var task in run.Job?.FindGroup(alloc.TaskGroup)?.Tasks ?? [])
        {
            var limit = run.Context.Configuration.MemoryOversubscription ? GroupResources.GrantedTo(task).MemoryMaxMB : 0;
            if (resources?.Tasks?.GetValueOrDefault(task.Name) is { } granted && granted.Memory.MemoryMaxMB != limit)
            {
                var tasks = new Dictionary<string, AllocatedTaskResources>(resources.Tasks)
                {
                    [task.Name] = granted with { Memory = granted.Memory with { MemoryMaxMB = limit } },
                };
                resources = resources with { Tasks = tasks };
            }
        }

        return resources;
    }
}
