using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>A request to create an allocation. Values that are missing are generated.</summary>
/// <param name="Given">The given values. NodeID is required and, without a job, JobID.</param>
/// <param name="Job">A new job in canonical form, which is stored with the allocation. Null for an existing job.</param>
/// <param name="JobMayExist">Whether <paramref name="Job"/> is ignored if the job exists. If not, an existing job is an error.</param>
internal sealed record RequestedAllocation(Allocation Given, Job? Job = null, bool JobMayExist = false)
{
    private const string DefaultNamespace = "default";

    public JobKey Key =>
        Job is null ? new(Given.Namespace.Length > 0 ? Given.Namespace : DefaultNamespace, Given.JobID) : new(Job.Namespace, Job.ID);

    /// <summary>Gets the job to store in the allocation. A saved one keeps its own version if the job has lost its group.</summary>
    public Job VersionOf(Job current) => GroupOf(current) is null && Given.Job is { } own ? own : current;

    /// <summary>Gets the group with the requested name, or the only group. Returns null if there is no such group.</summary>
    public TaskGroup? GroupOf(Job job)
    {
        if (Given.TaskGroup.Length > 0)
        {
            return job.FindGroup(Given.TaskGroup);
        }

        return job.TaskGroups is [var only] ? only : null;
    }
}
