using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Compares two versions of a job. Members that the server sets are ignored.</summary>
internal static class JobComparison
{
    private static readonly BlockRule Job = new(
        [
            "ID", "ParentID", "Status", "StatusDescription", "Stable", "Version", "SubmitTime", "CreateIndex",
            "ModifyIndex", "JobModifyIndex", "NomadTokenID", "VersionTag", "Payload",
            "DispatchIdempotencyToken", "Update", "TaskGroups",
        ],
        ["Datacenters", "Constraints", "Affinities", "Spreads", "Periodic", "ParameterizedJob", "Multiregion", "UI"]);

    private static readonly BlockRule Group = new(
        ["Name", "Tasks"],
        [
            "Constraints", "Affinities", "Spreads", "RestartPolicy", "Migrate", "Disconnect", "ReschedulePolicy",
            "EphemeralDisk", "Update", "Scaling", "Networks", "Services", "Volumes", "Consul",
        ]);

    private static readonly BlockRule Task = new(
        ["Name", "RestartPolicy", "ScalingPolicies"],
        [
            "Constraints", "Affinities", "Config", "Resources", "LogConfig", "DispatchPayload", "Artifacts",
            "Services", "Templates", "Vault", "Consul", "Lifecycle", "CSIPluginConfig", "VolumeMounts",
            "Identity", "Identities", "Secrets", "Actions", "Schedule",
        ]);

    /// <param name="old">The older version, or null if the job is new.</param>
    /// <param name="now">The newer version.</param>
    public static JobDiff Compare(Job? old, Job now)
    {
        using var before = old is null ? null : JsonDocument.Parse(WireBytes.Of(old));
        using var after = JsonDocument.Parse(WireBytes.Of(now));
        var (left, right) = (before?.RootElement, after.RootElement);
        var (fields, objects) = Job.Compare(left, right);
        var groups = Named(left, right, "TaskGroups", Compare);
        return new JobDiff(
            TypeOf(left, right, fields, objects, groups.Exists(group => group.Type != DiffType.None)), now.ID, fields, objects, groups);
    }

    private static TaskGroupDiff Compare(string name, JsonElement? old, JsonElement? now)
    {
        var (fields, objects) = Group.Compare(old, now);
        var tasks = Named(old, now, "Tasks", CompareTask);
        return new TaskGroupDiff(
            TypeOf(old, now, fields, objects, tasks.Exists(task => task.Type != DiffType.None)), name, fields, objects, tasks);
    }

    private static TaskDiff CompareTask(string name, JsonElement? old, JsonElement? now)
    {
        var (fields, objects) = Task.Compare(old, now);
        return new TaskDiff(TypeOf(old, now, fields, objects, hasFurther: false), name, fields, objects);
    }

    private static string TypeOf(JsonElement? old, JsonElement? now, List<FieldDiff> fields, List<ObjectDiff> objects, bool hasFurther) =>
        (old, now) switch
        {
            (null, _) => DiffType.Added,
            (_, null) => DiffType.Deleted,
            _ => fields.Count > 0 || objects.Count > 0 || hasFurther ? DiffType.Edited : DiffType.None,
        };

    /// <summary>Compares the elements of a list that have the same name, in the order of the names.</summary>
    private static List<T> Named<T>(JsonElement? old, JsonElement? now, string member, Func<string, JsonElement?, JsonElement?, T> compare)
    {
        var before = ByName(old, member);
        var after = ByName(now, member);
        return
        [
            .. before.Keys.Union(after.Keys).Order(StringComparer.Ordinal)
                .Select(name =>
                    compare(
                        name,
                        before.TryGetValue(name, out var one) ? one : null,
                        after.TryGetValue(name, out var other) ? other : null)),
        ];
    }

    private static Dictionary<string, JsonElement> ByName(JsonElement? parent, string member)
    {
        var found = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        if (parent?.GetProperty(member) is { ValueKind: JsonValueKind.Array } list)
        {
            foreach (var element in list.EnumerateArray())
            {
                found[element.GetProperty("Name").GetString()!] = element;
            }
        }

        return found;
    }
}
