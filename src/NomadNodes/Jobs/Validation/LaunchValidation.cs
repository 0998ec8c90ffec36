using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Periodic and parameterized jobs.</summary>
internal static class LaunchValidation
{
    public static void AddPeriodic(ValidationErrors errors, Job job)
    {
        if (job.Periodic is not { } periodic)
        {
            return;
        }

        if (!JobType.Finishes(job.Type))
        {
            errors.Add("Periodic can only be used with \"batch\" or \"sysbatch\" scheduler");
        }
        else if (periodic.Enabled)
        {
            errors.AddBareFrame(Validate(periodic));
        }
    }

    public static void AddParameterized(ValidationErrors errors, Job job)
    {
        if (job.ParameterizedJob is not { } parameterized)
        {
            return;
        }

        if (!JobType.Finishes(job.Type))
        {
            errors.Add("Parameterized job can only be used with \"batch\" or \"sysbatch\" scheduler");
            return;
        }

        var inner = new ValidationErrors();
        inner.AddIf(
            parameterized.Payload is not ("optional" or "required" or "forbidden"),
            $"Unknown payload requirement: {GoText.Quote(parameterized.Payload)}");
        var both = (parameterized.MetaRequired ?? []).Intersect(parameterized.MetaOptional ?? []).Order(StringComparer.Ordinal).ToList();
        inner.AddIf(
            both.Count > 0,
            $"Required and optional meta keys should be disjoint. Following keys exist in both: [{string.Join(' ', both)}]");
        errors.AddBareFrame(inner);
    }

    private static ValidationErrors Validate(PeriodicConfig periodic)
    {
        var errors = new ValidationErrors();
        List<string> specs = [.. periodic.Spec.Length > 0 ? [periodic.Spec] : Array.Empty<string>(), .. periodic.Specs ?? []];
        errors.AddIf(specs.Count == 0, "Must specify a spec");
        errors.AddIf(periodic.Spec.Length > 0 && specs.Count > 1, "Only cron or crons may be used");
        errors.AddIf(
            !TimeZones.IsValid(periodic.TimeZone),
            $"Invalid time zone {GoText.Quote(periodic.TimeZone)}: unknown time zone {periodic.TimeZone}");
        if (periodic.SpecType != "cron")
        {
            errors.Add($"Unknown periodic specification type {GoText.Quote(periodic.SpecType)}");
            return errors;
        }

        foreach (var spec in specs)
        {
            if (!CronSchedule.TryParse(spec, out _, out var error))
            {
                errors.Add($"Invalid cron spec {GoText.Quote(spec)}: {error}");
            }
        }

        return errors;
    }
}
