using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// The jobs of clutter request no resources, so that they take no room from a test. Nomad's least sizes do not apply to them, because a
/// service must be able to register each job that it has read.
/// </summary>
internal static class ClutterSizes
{
    /// <summary>The key in the metadata that marks clutter.</summary>
    public const string MarkKey = "nomadnodes_clutter";

    private static readonly Resources Usual = ResourcesCanonical.Of(null);

    /// <summary>Returns a canonical group as it is validated. In clutter, each size of 0 has a valid value.</summary>
    public static TaskGroup ForValidation(Job job, TaskGroup group) => job.Meta?.ContainsKey(MarkKey) is not true ? group : group with
    {
        EphemeralDisk = group.EphemeralDisk is { SizeMB: 0 } disk ? disk with { SizeMB = long.MaxValue } : group.EphemeralDisk,
        Tasks = group.Tasks?.Select(task => task with { Resources = WithoutZeros(task.Resources!) }).ToList(),
    };

    private static Resources WithoutZeros(Resources resources) => resources with
    {
        CPU = resources is { CPU: 0, Cores: 0 } ? Usual.CPU : resources.CPU,
        MemoryMB = resources.MemoryMB == 0 ? Usual.MemoryMB : resources.MemoryMB,
    };
}
