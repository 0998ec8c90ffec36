using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Compares a stored job with a planned one, and adds the effects of the plan to the differences.</summary>
internal static class PlanDiff
{
    private const string ForcesCreate = "forces create";
    private const string ForcesDestroy = "forces destroy";
    private const string ForcesInPlace = "forces in-place update";
    private const string ForcesReplacement = "forces create/destroy update";

    /// <param name="old">The stored job, or null if the job is new.</param>
    /// <param name="now">The planned job.</param>
    /// <param name="annotations">The scheduler's decision.</param>
    /// <param name="version">The version of Nomad whose rules apply.</param>
    public static JobDiff Of(Job? old, Job now, PlanAnnotations? annotations, ApiVersion version)
    {
        var diff = JobComparison.Compare(old, now);
        return diff with
        {
            TaskGroups =
            [
                .. diff.TaskGroups.Select(group =>
                    Annotate(
                        group,
                        old?.FindGroup(group.Name),
                        now.FindGroup(group.Name),
                        annotations?.DesiredTGUpdates?.GetValueOrDefault(group.Name),
                        version)),
            ],
        };
    }

    private static TaskGroupDiff Annotate(
        TaskGroupDiff diff, TaskGroup? old, TaskGroup? now, DesiredUpdates? updates, ApiVersion version)
    {
        return diff with
        {
            Fields = [.. diff.Fields.Select(field => Annotate(field, old, now))],
            Tasks = [.. diff.Tasks.Select(task => task with { Annotations = Annotate(task, version) is { } text ? [text] : null })],
            Updates = updates is null ? null : Count(updates),
        };
    }

    private static FieldDiff Annotate(FieldDiff field, TaskGroup? old, TaskGroup? now)
    {
        if (field.Name != nameof(TaskGroup.Count))
        {
            return field;
        }

        var grows = old is null || now?.Count > old.Count;
        return field with { Annotations = [grows ? ForcesCreate : ForcesDestroy] };
    }

    private static string? Annotate(TaskDiff diff, ApiVersion version) => diff.Type switch
    {
        DiffType.None => null,
        DiffType.Added => ForcesCreate,
        DiffType.Deleted => ForcesDestroy,
        _ => LooksInPlace(diff, version) ? ForcesInPlace : ForcesReplacement,
    };

    /// <summary>Nomad: the annotation of a task can contradict what the scheduler does, and so the counts of the group.</summary>
    private static bool LooksInPlace(TaskDiff diff, ApiVersion version) =>
        diff.Fields.All(field => field.Name == nameof(JobTask.KillTimeout))
        && diff.Objects.All(block =>
            block.Name is "Constraint" or "Service" or "Lifecycle" or "CSIPluginConfig"
            || (block.Name == "Affinity" && !version.Has(VersionRules.NewPreferenceReplacesAllocations)));

    private static Dictionary<string, long>? Count(DesiredUpdates updates)
    {
        (string Name, ulong Count)[] counts =
        [
            ("ignore", updates.Ignore),
            ("create", updates.Place),
            ("migrate", updates.Migrate),
            ("destroy", updates.Stop),
            ("in-place update", updates.InPlaceUpdate),
            ("create/destroy update", updates.DestructiveUpdate), ("canary", updates.Canary),
        ];
        var found = counts.Where(one => one.Count > 0).ToDictionary(one => one.Name, one => (long)one.Count, StringComparer.Ordinal);
        return found.Count == 0 ? null : found;
    }
}
