using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Validates the registration of a job.</summary>
internal static class JobRegistrationRules
{
    /// <summary>Returns null if the job is valid. Nomad: the errors of the namespace and the node pool are part of the same list.</summary>
    public static ApiError? Check(WriteTransaction write, Job job, ServerCapabilities capabilities) =>
        ExposedChecks.Check(job) ?? (Validate(write, job, capabilities) is { Count: > 0 } errors ? JobErrors.Invalid(errors) : null);

    /// <summary>Returns all validation errors.</summary>
    public static ValidationErrors Validate(WriteTransaction write, Job job, ServerCapabilities capabilities)
    {
        var errors = ValidatePlace(write, job);
        errors.AddRange(JobValidation.Validate(job, capabilities, write.Version));
        return errors;
    }

    /// <summary>
    /// Returns only the errors that also apply to the jobs of seeds: a missing namespace or node pool, and missing names.
    /// </summary>
    public static ValidationErrors ValidateStructure(WriteTransaction write, Job job)
    {
        var errors = PlaceErrors(write, job);
        errors.AddRange(JobStructure.Validate(job));
        return errors;
    }

    /// <summary>Returns null if the stored job has the index that the client expects.</summary>
    public static ApiError? CheckIndex(ulong? enforced, Job? known) => (enforced, known) switch
    {
        (null, _) or (0, null) => null,
        (0, not null) => JobErrors.IndexOfNew,
        ({ } wanted, null) => JobErrors.IndexMissing(wanted),
        ({ } wanted, _) => wanted == known.JobModifyIndex ? null : JobErrors.IndexConflict(wanted, known.JobModifyIndex),
    };

    /// <summary>Returns null if the registration changes neither the type of the stored job nor how it is launched.</summary>
    public static ApiError? CheckKind(Job job, Job? known)
    {
        if (known is null)
        {
            return null;
        }

        if (known.Type != job.Type)
        {
            return JobErrors.TypeChanged(known.Type, job.Type);
        }

        // Nomad: a dispatched job is not parameterized, so it cannot be registered again with the block of its parent.
        return JobErrors.KindChanged("periodic", known.Periodic is not null, job.Periodic is not null)
            ?? JobErrors.KindChanged("parameterized", known.IsParameterized, job.IsParameterized);
    }

    /// <summary>Returns the errors of the namespace and the node pool, which can change after a version of the job was stored.</summary>
    public static ValidationErrors ValidatePlace(WriteTransaction write, Job job)
    {
        var errors = PlaceErrors(write, job);
        if (write.Namespaces.Find(new TextKey(job.Namespace))?.NodePoolConfiguration?.Allows(job.NodePool) == false)
        {
            errors.Add($"namespace {GoText.Quote(job.Namespace)} does not allow jobs to use node pool {GoText.Quote(job.NodePool)}");
        }

        return errors;
    }

    /// <summary>Returns null if the node pool of the job exists. Nomad: no request stores a version of a job without its pool.</summary>
    public static ApiError? CheckPool(WriteTransaction write, Job job) =>
        write.NodePools.Find(new TextKey(job.NodePool)) is null ? JobErrors.NoPool(job.ID, job.NodePool) : null;

    private static ValidationErrors PlaceErrors(WriteTransaction write, Job job)
    {
        var errors = new ValidationErrors();
        if (write.Namespaces.Find(new TextKey(job.Namespace)) is not { } ns)
        {
            errors.Add($"job {GoText.Quote(job.ID)} is in nonexistent namespace {GoText.Quote(job.Namespace)}");
        }
        else if (ForbiddenDrivers(job, ns.Capabilities) is { Count: > 0 } drivers)
        {
            errors.Add(drivers.Count == 1
                ? $"used task driver {drivers[0]} is not allowed in namespace {GoText.Quote(ns.Name)}"
                : $"used task drivers [{string.Join(' ', drivers)}] are not allowed in namespace {GoText.Quote(ns.Name)}");
        }

        if (CheckPool(write, job) is { } missing)
        {
            errors.Add(missing.Text);
        }

        return errors;
    }

    private static List<string> ForbiddenDrivers(Job job, NamespaceCapabilities? capabilities) =>
    [
        .. (job.TaskGroups ?? []).SelectMany(group => group.Tasks ?? []).Select(task => task.Driver).Distinct()
            .Where(driver =>
                capabilities?.DisabledTaskDrivers?.Contains(driver) == true
                || (capabilities?.EnabledTaskDrivers is { Count: > 0 } enabled && !enabled.Contains(driver)))
            .Select(driver => GoText.Quote(driver)),
    ];
}
