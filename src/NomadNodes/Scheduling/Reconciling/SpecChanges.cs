using System.Collections.ObjectModel;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Decides whether allocations must be replaced for a new version of their job, or can be updated in place. The tables list the members
/// whose change replaces them.
/// </summary>
internal static class SpecChanges
{
    private const string DefaultIdentityName = "default";

    private static readonly Member<Job>[] JobMembers =
    [
        new(job => job.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(job => job.Spreads) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
    ];

    private static readonly Member<TaskGroup>[] GroupMembers =
    [
        new(group => group.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(group => group.Consul) { AreSame = SameConsul },
        new(group => group.Consul?.Member("Partition") ?? "") { OnlyIn = VersionRules.GroupsImplyConsulBlock },
        new(group => group.EphemeralDisk),
        new(group => Essentials(group.Networks)),
        new(group => group.RestartPolicy?.RenderTemplates == true),
        new(group => group.Spreads) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(group => group.Volumes),
    ];

    private static readonly Member<JobTask>[] TaskMembers =
    [
        new(task => task.Affinities) { OnlyIn = VersionRules.NewPreferenceReplacesAllocations },
        new(task => task.Artifacts),
        new(task => task.Config),
        new(task => task.Consul) { AreSame = SameConsul },
        new(task => task.CSIPluginConfig),
        new(task => task.Driver),
        new(task => task.Env),
        new(DefaultIdentity),
        new(task => task.LogConfig?.Disabled == true),
        new(task => task.Resources is { } asked ? asked with { IOPS = 0, DiskMB = 0, Networks = Essentials(asked.Networks) } : null),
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
                || ConnectDiffers(old, now)
                || oldTasks.Count != newTasks.Count
                || oldTasks.Any(IsReplaced));

        bool IsReplaced(JobTask task) =>
            newTasks.FirstOrDefault(other => other.Name == task.Name) is not { } successor
            || Differ(TaskMembers, task, successor, version)
            || OtherIdentitiesDiffer(task, successor)
            || RendersTemplates(old, task) != RendersTemplates(now, successor)
            || !Same(Meta(before, old, task), Meta(after, now, successor));
    }

    private static bool Differ<T>(Member<T>[] members, T old, T now, ApiVersion version) => members.Any(member =>
        (member.OnlyIn is not { } rule || version.Has(rule)) && !member.AreSame(member.Read(old), member.Read(now)));

    /// <summary>Nomad: a consul block is added or removed in place, and its namespace does not count.</summary>
    private static bool SameConsul(object? left, object? right) =>
        left is not AnyValue old
        || right is not AnyValue now
        || (Equals(old.Member("Partition") ?? "", now.Member("Partition") ?? "")
            && Equals(old.Member("Cluster") ?? "default", now.Member("Cluster") ?? "default"));

    /// <summary>Nomad: a service changes in place, unless it joins Consul Connect, or gets another port there.</summary>
    private static bool ConnectDiffers(TaskGroup old, TaskGroup now)
    {
        return (now.Services ?? []).Any(service =>
            service.Connect is not null
            && old.Services?.Where(other => other.Name == service.Name).Select(PortsOf).ToList() is [_, ..] ports
            && !ports.Contains(PortsOf(service)));

        static (string Own, string Sidecar)? PortsOf(Service service) =>
            service.Connect is { } connect ? (service.PortLabel, connect.Map("SidecarService")?.Member("Port") as string ?? "") : null;
    }

    private static bool RendersTemplates(TaskGroup group, JobTask task) =>
        (task.RestartPolicy ?? group.RestartPolicy)?.RenderTemplates == true;

    /// <summary>Nomad: the list of identities can also hold the default one. A stored task can lack it, or its name and audience.</summary>
    private static WorkloadIdentity DefaultIdentity(JobTask task)
    {
        var identity = task.Identities?.FirstOrDefault(one => one.Name == DefaultIdentityName) ?? task.Identity ?? new();
        return Essentials(identity) with { Name = DefaultIdentityName, Audience = null };
    }

    private static bool OtherIdentitiesDiffer(JobTask old, JobTask now)
    {
        var sent = OthersOf(now);
        return !SameLists(OthersOf(old).FindAll(one => !IsImplied(one) || sent.Exists(other => other.Name == one.Name)), sent);

        static List<WorkloadIdentity> OthersOf(JobTask task) =>
            [.. (task.Identities ?? []).Where(one => one.Name != DefaultIdentityName).Select(Essentials)];

        // A real server can add these from its configuration, so a copy of its job has them although the job's file does not.
        static bool IsImplied(WorkloadIdentity identity) =>
            identity.Name.StartsWith("vault_", StringComparison.Ordinal) || identity.Name.StartsWith("consul_", StringComparison.Ordinal);
    }

    // Early releases stored the signal as it was sent.
    private static WorkloadIdentity Essentials(WorkloadIdentity identity) =>
        identity with { ChangeSignal = identity.ChangeSignal.ToUpperInvariant() };

    /// <summary>Removes the members that change in place.</summary>
    private static List<NetworkResource>? Essentials(IReadOnlyList<NetworkResource>? networks) => networks?.Select(network => network with
    {
        Device = "",
        CIDR = "",
        IP = "",
        ReservedPorts = network.ReservedPorts?.Select(port => port with { IgnoreCollision = false }).ToList(),
        DynamicPorts = network.DynamicPorts?.Select(port => port with { Value = 0 }).ToList(),
    }).ToList();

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
        public VersionRange? OnlyIn { get; init; }

        public Func<object?, object?, bool> AreSame { get; init; } = Same;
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
