using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Jobs;

/// <summary>What is wrong with a canonical job, in Nomad's order. Nothing stops early.</summary>
internal static class JobValidation
{
    public const string OnlyDispatched = "job can't be submitted with a payload, only dispatched";

    private const long LowestPriority = 1;

    /// <param name="job">Canonical.</param>
    /// <param name="capabilities">The features of the cluster that jobs can use.</param>
    /// <param name="version">The version of Nomad.</param>
    public static ValidationErrors Validate(Job job, ServerCapabilities capabilities, ApiVersion version)
    {
        var errors = new ValidationErrors();
        ConnectValidation.Add(errors, job);
        AddOwn(errors, job);
        PlacementValidation.AddConstraints(errors, job.Constraints);
        PlacementValidation.AddAffinities(errors, job.Affinities, job.Type);
        PlacementValidation.AddSpreads(errors, job.Spreads, job.Type);
        AddGroups(errors, job, version);
        LaunchValidation.AddPeriodic(errors, job);
        LaunchValidation.AddParameterized(errors, job);
        AddServerRules(errors, job, capabilities);
        return errors;
    }

    /// <summary>Validates the sum of the counts of all groups. It also applies to the jobs of seeds.</summary>
    public static ValidationErrors TotalCountErrors(Job job, JobLimits limits)
    {
        var errors = new ValidationErrors();
        // The sum is a decimal, because two large counts would overflow 64 bits.
        var count = (job.TaskGroups ?? []).Sum(group => (decimal)group.Count);
        errors.AddIf(count > limits.MaxCount, $"total count was greater than configured job_max_count: {count} > {limits.MaxCount}");
        return errors;
    }

    private static void AddOwn(ValidationErrors errors, Job job)
    {
        errors.AddIf(job.ID.Length == 0, "Missing job ID");
        errors.AddIf(job.ID.Contains(' ', StringComparison.Ordinal), "Job ID contains a space");
        errors.AddIf(job.ID.Contains('\0', StringComparison.Ordinal), "Job ID contains a null character");
        errors.AddIf(job.Name.Length == 0, "Missing job name");
        errors.AddIf(job.Name.Contains('\0', StringComparison.Ordinal), "Job Name contains a null character");
        errors.AddIf(job.Type.Length == 0, "Missing job type");
        errors.AddIf(job.Type.Length > 0 && !JobType.IsKnown(job.Type), $"Invalid job type: {GoText.Quote(job.Type)}");
        errors.AddIf(job.Datacenters!.Contains(""), "Job datacenter must be non-empty string");
        errors.AddIf(job.TaskGroups is null, JobStructure.MissingGroups);
    }

    private static void AddGroups(ValidationErrors errors, Job job, ApiVersion version)
    {
        var groups = job.TaskGroups ?? [];
        var names = new UniqueNames();
        foreach (var group in groups)
        {
            errors.AddRange(JobStructure.NameErrors(names, group));
            errors.AddIf(group.ShutdownDelay < 0, "ShutdownDelay must be a positive value");
            errors.AddIf(group.StopAfterClientDisconnect < 0, "stop_after_client_disconnect must be a positive value");
            errors.AddIf(
                group.StopAfterClientDisconnect > 0 && job.Type is not (JobType.Service or JobType.Batch),
                "stop_after_client_disconnect can only be set in batch and service jobs");
            errors.AddIf(
                job.Type == JobType.System && group.Count > 1,
                $"Job task group {group.Name} has count {group.Count}. Count cannot exceed 1 with system scheduler");
        }

        foreach (var group in groups.Select(group => ClutterSizes.ForValidation(job, group)))
        {
            errors.AddFrame($"Task group {group.Name} validation failed", TaskGroupValidation.Validate(group, job.Type, version));
        }
    }

    /// <summary>Adds what depends on the servers and not on the job alone.</summary>
    private static void AddServerRules(ValidationErrors errors, Job job, ServerCapabilities capabilities)
    {
        var tasks = (job.TaskGroups ?? []).SelectMany(group => group.Tasks ?? []);
        errors.AddIf(
            !capabilities.HasVault && tasks.Any(task => task.Vault is not null),
            "Vault \"default\" not enabled but used in the job");
        var isCommunity = !capabilities.IsEnterprise();
        if (isCommunity)
        {
            errors.AddRange(EnterpriseFields.IntegrationErrors(job, capabilities.HasVault));
        }

        errors.AddIf(job.Payload is { Length: > 0 }, OnlyDispatched);
        var limits = capabilities.Limits;
        errors.AddIf(
            job.Priority < LowestPriority || job.Priority > limits.MaxPriority,
            $"job priority must be between [{LowestPriority}, {limits.MaxPriority}]");
        errors.AddRange(TotalCountErrors(job, limits));
        if (isCommunity)
        {
            errors.AddRange(EnterpriseFields.SchedulingErrors(job));
        }
    }
}
