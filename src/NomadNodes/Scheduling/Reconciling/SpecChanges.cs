using System.Collections.ObjectModel;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Decides whether allocations must be replaced for a new version of their job, or can be updated in place. The tables list the members
/// whose change replaces them.
/// </summary>
internal static class SpecChanges
{
    private static readonly Member<Job>[] JobMembers =
    [
        new(job => job.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(job => job.Spreads) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
    ];

    private static readonly Member<TaskGroup>[] GroupMembers =
    [
        new(group => group.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(group => group.Consul),
        new(group => group.EphemeralDisk),
        new(group => group.Networks),
        new(group => group.Spreads) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(group => group.Volumes),
    ];

    private static readonly Member<JobTask>[] TaskMembers =
    [
        new(task => task.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(task => task.Artifacts),
        new(task => task.Config),
        new(task => task.Consul),
        new(task => task.CSIPluginConfig),
        new(task => task.DispatchPayload),
        new(task => task.Driver),
        new(task => task.Env),
        new(task => task.Lifecycle),
        new(task => task.Resources),
        new(task => task.Schedule),
        new(task => task.Secrets),
        new(task => task.Templates),
        new(task => task.User),
        new(task => task.Vault),
        new(task => task.VolumeMounts),
    ];

    /// <summary>Compares a group in two versions of its job. Tasks are matched by name.</summary>
    internal static bool NeedReplacement(Job before, Job after, string groupName, ApiVersion version)
    {
        if (before.FindGroup(groupName) is not { } old || after.FindGroup(groupName) is not { } now)
        {
            return true;
        }

        var (oldTasks, newTasks) = (old.Tasks ?? [], now.Tasks ?? []);
        return !ReferenceEquals(before, after)
            && (Differ(JobMembers, before, after, version)
                || Differ(GroupMembers, old, now, version)
                || oldTasks.Count != newTasks.Count
                || oldTasks.Any(IsReplaced));

        bool IsReplaced(JobTask task) =>
            newTasks.FirstOrDefault(other => other.Name == task.Name) is not { } successor
            || Differ(TaskMembers, task, successor, version)
            || !Same(Meta(before, old, task), Meta(after, now, successor));
    }

    /// <summary>Compares two versions of a task, without its group and its job.</summary>
    internal static bool NeedReplacement(JobTask old, JobTask now, ApiVersion version) =>
        Differ(TaskMembers, old, now, version) || !Same(old.Meta, now.Meta);

    private static bool Differ<T>(Member<T>[] members, T old, T now, ApiVersion version) => members.Any(member =>
        (member.OnlyIn is not { } rule || version.Has(rule)) && !Same(member.Read(old), member.Read(now)));

    /// <summary>Nomad: the environment of a task contains the metadata of the job, the group and the task.</summary>
    private static Dictionary<string, string> Meta(Job job, TaskGroup group, JobTask task)
    {
        var all = new Dictionary<string, string>();
        foreach (var map in new[] { job.Meta, group.Meta, task.Meta })
        {
            foreach (var (key, value) in map ?? ReadOnlyDictionary<string, string>.Empty)
            {
                all[key] = value;
            }
        }

        return all;
    }

    /// <summary>Compares two values of a member. A missing list or map equals an empty one, and records are compared as JSON.</summary>
    private static bool Same(object? left, object? right) => ReferenceEquals(left, right) || (left ?? right) switch
    {
        AnyValue => JsonValues.Same((AnyValue?)left, (AnyValue?)right),
        IReadOnlyDictionary<string, string> => SameMaps<string>(left, right),
        IReadOnlyDictionary<string, GroupVolume> => SameMaps<GroupVolume>(left, right),
        IReadOnlyList<IWireForm> => SameLists((IReadOnlyList<IWireForm>?)left ?? [], (IReadOnlyList<IWireForm>?)right ?? []),
        IWireForm => left is IWireForm one && right is IWireForm other && WireBytes.Of(one).AsSpan().SequenceEqual(WireBytes.Of(other)),
        _ => Equals(left, right),
    };

    private static bool SameLists(IReadOnlyList<IWireForm> left, IReadOnlyList<IWireForm> right) =>
        left.Count == right.Count && left.Zip(right).All(pair => Same(pair.First, pair.Second));

    private static bool SameMaps<T>(object? left, object? right)
    {
        var one = (IReadOnlyDictionary<string, T>?)left ?? ReadOnlyDictionary<string, T>.Empty;
        var other = (IReadOnlyDictionary<string, T>?)right ?? ReadOnlyDictionary<string, T>.Empty;
        return one.Count == other.Count && one.All(entry => other.TryGetValue(entry.Key, out var value) && Same(entry.Value, value));
    }

    private sealed record Member<T>(Func<T, object?> Read)
    {
        /// <summary>Gets the rule that names the versions of Nomad in which the member counts, or null for all versions.</summary>
        public ApiVersion? OnlyIn { get; init; }
    }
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
