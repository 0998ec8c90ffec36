using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// Changes a canonical job as a real server does before it stores the job: removes members that its version lacks, adds Consul Connect's
/// proxies, and adds the constraints that its blocks imply. This applies to jobs that are sent to /v1, but not to the jobs of seeds.
/// </summary>
internal static class JobAdmission
{
    public static Job Admit(Job job, ApiVersion version) => job with
    {
        TaskGroups = job.TaskGroups?.Select(group => Admit(WithoutUnused(group, version), job)).ToList(),
    };

    private static TaskGroup Admit(TaskGroup group, Job job)
    {
        var admitted = ExposedChecks.AddTo(ConnectTasks.AddTo(group, job));
        return admitted with
        {
            Constraints = ImpliedConstraints.AddTo(admitted),
            Services = admitted.Services?.Select(AdmitOfGroup).ToList(),
            Tasks = admitted.Tasks?.Select(Admit).ToList(),
        };
    }

    /// <summary>Nomad: a check that names no task belongs to the task of its service.</summary>
    private static Service AdmitOfGroup(Service service) => service with
    {
        Checks = service.Checks?.Select(check => check.TaskName.Length > 0 ? check : check with { TaskName = service.TaskName }).ToList(),
    };

    /// <summary>Nomad: the checks of a task belong to it even if they name another task. For a service, that is an error.</summary>
    private static JobTask Admit(JobTask task) => task.Services is null ? task : task with
    {
        Constraints = ImpliedConstraints.AddTo(task),
        Services =
        [
            .. task.Services.Select(service => service with
            {
                TaskName = service.TaskName.Length > 0 ? service.TaskName : task.Name,
                Checks = service.Checks?.Select(check => check with { TaskName = task.Name }).ToList(),
            }),
        ],
    };

    private static TaskGroup WithoutUnused(TaskGroup group, ApiVersion version) => group with
    {
        Disconnect = version.Has(VersionRules.GroupsHaveNoDisconnectBlock) ? null : group.Disconnect,
        StopAfterClientDisconnect = version.Has(VersionRules.GroupsHaveClientDisconnectMembers) ? group.StopAfterClientDisconnect : null,
        MaxClientDisconnect = version.Has(VersionRules.GroupsHaveClientDisconnectMembers) ? group.MaxClientDisconnect : null,
        PreventRescheduleOnLost = version.Has(VersionRules.GroupsHavePreventRescheduleOnLost) && group.PreventRescheduleOnLost,
        Tasks = group.Tasks?.Select(task => task with { Resources = task.Resources! with { DiskMB = 0 } }).ToList(),
    };
}
