using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Decides whether allocations must be replaced for a new version of their job, or can be updated in place.</summary>
internal static class SpecChanges
{
    internal static bool NeedReplacement(Job before, Job after, string groupName, ApiVersion version)
    {
        if (before.FindGroup(groupName) is not { } old || after.FindGroup(groupName) is not { } now)
        {
            return true;
        }

        if ((old.Tasks?.Count ?? 0) != (now.Tasks?.Count ?? 0) || GroupDiffers(old, now))
        {
            return true;
        }

        if (version.Has(VersionRules.NewPreferenceReplacesAllocations) && PreferencesDiffer(before, old, after, now))
        {
            return true;
        }

        foreach (var task in now.Tasks ?? [])
        {
            var previous = (old.Tasks ?? []).FirstOrDefault(other => other.Name == task.Name);
            if (previous is null
                || TaskDiffers(previous, task, version)
                || !SameMaps(Meta(before, old, previous), Meta(after, now, task)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Gets whether the new version requires a restart of the task.</summary>
    internal static bool NeedReplacement(JobTask old, JobTask now, ApiVersion version) =>
        TaskDiffers(old, now, version) || !SameMaps(old.Meta ?? NoTexts, now.Meta ?? NoTexts);

    private static bool GroupDiffers(TaskGroup old, TaskGroup now) =>
        !Same(old.EphemeralDisk, now.EphemeralDisk)
        || !SameLists(old.Networks, now.Networks)
        || !SameVolumes(old.Volumes, now.Volumes)
        || !JsonValues.Same(old.Consul, now.Consul);

    private static bool PreferencesDiffer(Job before, TaskGroup old, Job after, TaskGroup now) =>
        !SameLists([.. before.Affinities ?? [], .. old.Affinities ?? []], [.. after.Affinities ?? [], .. now.Affinities ?? []])
        || !SameLists([.. before.Spreads ?? [], .. old.Spreads ?? []], [.. after.Spreads ?? [], .. now.Spreads ?? []]);

    private static bool TaskDiffers(JobTask old, JobTask now, ApiVersion version) =>
        old.Driver != now.Driver
        || old.User != now.User
        || !JsonValues.Same(old.Config, now.Config)
        || !SameMaps(old.Env ?? NoTexts, now.Env ?? NoTexts)
        || !SameLists(old.Artifacts, now.Artifacts)
        || !JsonValues.Same(old.Vault, now.Vault)
        || !JsonValues.Same(old.Consul, now.Consul)
        || !JsonValues.Same(old.Secrets, now.Secrets)
        || !SameLists(old.Templates, now.Templates)
        || !Same(old.CSIPluginConfig, now.CSIPluginConfig)
        || !SameLists(old.VolumeMounts, now.VolumeMounts)
        || !JsonValues.Same(old.DispatchPayload, now.DispatchPayload)
        || !JsonValues.Same(old.Schedule, now.Schedule)
        || (version.Has(VersionRules.NewPreferenceReplacesAllocations) && !SameLists(old.Affinities, now.Affinities))
        || !Same(old.Lifecycle, now.Lifecycle)
        || !Same(old.Resources, now.Resources);

    /// <summary>Nomad: the environment of a task contains the metadata of the job, the group and the task.</summary>
    private static Dictionary<string, string> Meta(Job job, TaskGroup group, JobTask task)
    {
        var all = new Dictionary<string, string>();
        foreach (var map in new[] { job.Meta, group.Meta, task.Meta })
        {
            foreach (var (key, value) in map ?? NoTexts)
            {
                all[key] = value;
            }
        }

        return all;
    }

    private static readonly IReadOnlyDictionary<string, string> NoTexts = new Dictionary<string, string>();

    private static bool SameMaps(IReadOnlyDictionary<string, string> left, IReadOnlyDictionary<string, string> right) =>
        left.Count == right.Count && left.All(entry => right.TryGetValue(entry.Key, out var value) && value == entry.Value);

    private static bool SameVolumes(IReadOnlyDictionary<string, GroupVolume>? left, IReadOnlyDictionary<string, GroupVolume>? right) =>
        (left?.Count ?? 0) == (right?.Count ?? 0)
        && (left is null || right is null || left.All(entry => right.TryGetValue(entry.Key, out var other) && Same(entry.Value, other)));

    private static bool SameLists<T>(IReadOnlyList<T>? left, IReadOnlyList<T>? right)
        where T : IWireForm
    {
        if ((left?.Count ?? 0) != (right?.Count ?? 0))
        {
            return false;
        }

        for (var i = 0; i < (left?.Count ?? 0); i++)
        {
            if (!Same(left![i], right![i]))
            {
                return false;
            }
        }

        return true;
    }

    private static bool Same(IWireForm? left, IWireForm? right) =>
        ReferenceEquals(left, right)
        || (left is not null && right is not null && WireBytes.Of(left).AsSpan().SequenceEqual(WireBytes.Of(right)));
}

internal static class JsonValues
{
    /// <summary>Compares two values. The order of members is ignored, as in Go's maps, and a missing value equals an empty one.</summary>
    internal static bool Same(AnyValue? left, AnyValue? right) => Same(left?.Value, right?.Value);

    private static bool Same(object? left, object? right)
    {
        if (IsEmpty(left) || IsEmpty(right))
        {
            return IsEmpty(left) && IsEmpty(right);
        }

        return (left, right) switch
        {
            (IReadOnlyDictionary<string, object?> a, IReadOnlyDictionary<string, object?> b) =>
                a.Count == b.Count && a.All(entry => b.TryGetValue(entry.Key, out var other) && Same(entry.Value, other)),
            (IReadOnlyList<object?> a, IReadOnlyList<object?> b) =>
                a.Count == b.Count && a.Zip(b).All(pair => Same(pair.First, pair.Second)),
            _ => Equals(left, right),
        };
    }

    private static bool IsEmpty(object? value) =>
        value is null or IReadOnlyDictionary<string, object?> { Count: 0 } or IReadOnlyList<object?> { Count: 0 };
}
