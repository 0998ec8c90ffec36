using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>What is wrong with a canonical task.</summary>
internal static class TaskValidation
{
    /// <param name="task">Canonical.</param>
    /// <param name="group">Its group.</param>
    /// <param name="type">The job's.</param>
    /// <param name="version">The version of Nomad.</param>
    public static ValidationErrors Validate(JobTask task, TaskGroup group, string type, ApiVersion version)
    {
        var errors = new ValidationErrors();
        errors.AddIf(task.Name.Length == 0, "Missing task name");
        errors.AddIf(task.Name == "alloc", "Task cannot be named \"alloc\"");
        errors.AddIf(task.Name.AsSpan().ContainsAny('/', '\\'), "Task name cannot include slashes");
        errors.AddIf(task.Driver.Length == 0, "Missing task driver");
        AddTimes(errors, task, group, type);
        errors.AddBareFrame(ResourceValidation.Validate(task.Resources!));
        errors.AddBareFrame(ResourceValidation.Validate(task.LogConfig!, group.EphemeralDisk!));
        PlacementValidation.AddConstraints(errors, task.Constraints, isOfTask: true);
        PlacementValidation.AddAffinities(errors, task.Affinities, type);
        errors.AddBareFrame(TaskServiceValidation.Validate(task, group));
        TaskFileValidation.AddArtifacts(errors, task.Artifacts, version);
        TaskFileValidation.AddTemplates(errors, task.Templates);
        TaskFileValidation.AddPayload(errors, task.DispatchPayload);
        AddLifecycle(errors, task.Lifecycle);
        VolumeValidation.AddMounts(errors, task, group);
        foreach (var action in task.Actions ?? [])
        {
            var inner = new ValidationErrors();
            inner.AddIf(action.Command.Length == 0, "command cannot be empty");
            errors.AddFrame($"Action {action.Name} validation failed", inner);
        }

        return errors;
    }

    private static void AddTimes(ValidationErrors errors, JobTask task, TaskGroup group, string type)
    {
        errors.AddIf(task.KillTimeout < 0, "KillTimeout must be a positive value");
        errors.AddIf(task.ShutdownDelay < 0, "ShutdownDelay must be a positive value");

        // Nomad: the first word is spelled like this.
        errors.AddIf(
            type == JobType.Service && group.Update is { ProgressDeadline: > 0 } update && task.KillTimeout > update.ProgressDeadline,
            $"KillTimout ({GoDuration.Format(task.KillTimeout)}) longer than the group's ProgressDeadline "
                + $"({GoDuration.Format(group.Update?.ProgressDeadline ?? 0)})");
    }

    private static void AddLifecycle(ValidationErrors errors, TaskLifecycleConfig? lifecycle)
    {
        errors.AddIf(lifecycle is { Hook: "" }, "Lifecycle validation failed: no lifecycle hook provided");
        errors.AddIf(
            lifecycle is { Hook: not ("" or "prestart" or "poststart" or "poststop") },
            $"Lifecycle validation failed: invalid hook: {lifecycle?.Hook}");
    }
}
