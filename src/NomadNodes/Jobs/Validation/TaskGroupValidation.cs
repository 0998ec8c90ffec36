using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>What is wrong with a canonical group.</summary>
internal static class TaskGroupValidation
{
    public const string NegativeCount = "Task group count can't be negative";

    private const long LeastDiskMB = 10;

    /// <param name="group">Canonical.</param>
    /// <param name="type">The job's.</param>
    /// <param name="version">The version of Nomad.</param>
    public static ValidationErrors Validate(TaskGroup group, string type, ApiVersion version)
    {
        var errors = new ValidationErrors();
        errors.AddIf(group.Name.Length == 0, "Missing task group name");
        errors.AddIf(group.Count < 0, NegativeCount);
        errors.AddIf(group.Tasks is null, "Missing tasks for task group");
        AddClientDisconnect(errors, group);
        AddDisconnect(errors, group.Disconnect, type);
        PlacementValidation.AddConstraints(errors, group.Constraints);
        PlacementValidation.AddAffinities(errors, group.Affinities, type);
        PolicyValidation.AddRestart(errors, group.RestartPolicy!);
        PlacementValidation.AddSpreads(errors, group.Spreads, type);
        PolicyValidation.AddReschedule(errors, group.ReschedulePolicy, type);
        errors.AddIf(group.EphemeralDisk!.SizeMB < LeastDiskMB, $"minimum DiskMB value is {LeastDiskMB}; got {group.EphemeralDisk.SizeMB}");
        PolicyValidation.AddUpdate(errors, group.Update, type);
        PolicyValidation.AddMigrate(errors, group.Migrate, type);
        errors.AddIf(
            group.MaxRunDuration is not null && JobType.IsKnown(type) && !JobType.Finishes(type),
            $"Job type {GoText.Quote(type)} does not allow max_run_duration");
        AddTaskRoles(errors, group, version);
        VolumeValidation.AddVolumes(errors, group, type);
        errors.AddFrame("Task group network validation failed", NetworkValidation.Validate(group));
        errors.AddFrame("Task group service validation failed", ServiceValidation.Validate(group));
        errors.AddFrame("Task group service check validation failed", ServiceValidation.ValidateScripts(group));
        errors.AddFrame("Task group scaling policy validation failed", ScalingValidation.Validate(group));
        foreach (var task in group.Tasks ?? [])
        {
            errors.AddFrame($"Task {task.Name} validation failed", TaskValidation.Validate(task, group, type, version));
        }

        return errors;
    }

    private static void AddDisconnect(ValidationErrors errors, DisconnectStrategy? disconnect, string type)
    {
        if (disconnect is null)
        {
            return;
        }

        var stopsOnClient = disconnect.StopOnClientAfter is not null;
        errors.AddIf(disconnect.StopOnClientAfter < 0, "stop_after cannot be a negative duration");
        errors.AddIf(
            stopsOnClient && type is not (JobType.Service or JobType.Batch), "stop_after can only be used with service or batch job types");
        errors.AddIf(disconnect.LostAfter < 0, "lost_after cannot be a negative duration");
        errors.AddIf(stopsOnClient && disconnect.LostAfter != 0, "Disconnect cannot be configured with both lost_after and stop_after");
        errors.AddIf(
            disconnect.Reconcile is not ("" or "best_score" or "keep_original" or "keep_replacement" or "longest_running"),
            $"reconcile option is invalid: {disconnect.Reconcile}");
    }

    // Only older versions keep these members.
    private static void AddClientDisconnect(ValidationErrors errors, TaskGroup group)
    {
        errors.AddIf(
            group is { MaxClientDisconnect: not null, StopAfterClientDisconnect: not null },
            "Task group cannot be configured with both max_client_disconnect and stop_after_client_disconnect");
        errors.AddIf(group.MaxClientDisconnect < 0, "max_client_disconnect cannot be negative");

        // Nomad: each of them conflicts with any disconnect block, and only the first conflict is reported.
        var conflict = group switch
        {
            { Disconnect: null } => null,
            { MaxClientDisconnect: not null } => "lost_after and max_client_disconnect",
            { StopAfterClientDisconnect: not null } => "stop_after_client_disconnect and stop_on_client_after",
            { PreventRescheduleOnLost: true } => "prevent_reschedule_on_lost and replace",
            _ => null,
        };
        errors.AddIf(conflict is not null, $"using both {conflict} is not allowed");
    }

    private static void AddTaskRoles(ValidationErrors errors, TaskGroup group, ApiVersion version)
    {
        var tasks = group.Tasks ?? [];
        errors.AddRange(JobStructure.TaskNameErrors(tasks));
        errors.AddIf(tasks.Count(task => task.Leader) > 1, "Only one task may be marked as leader");
        errors.AddIf(
            tasks.Count > 0 && tasks.All(task => task.Lifecycle is not null) && !version.Has(VersionRules.GroupsNeedNoMainTask),
            $"Task group {group.Name} must have at least one main task");
    }
}
