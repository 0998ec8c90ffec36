using NomadNodes.Model;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Finds the volumes for which Nomad's choice of a node depends on plugins or claims, which a copy does not have.</summary>
/// <param name="dynamicVolumes">The names of the dynamic host volumes of all nodes.</param>
internal sealed class UnmodelledVolumes(IEnumerable<string> dynamicVolumes)
{
    private const string SingleWriter = "single-node-single-writer";

    private readonly HashSet<string> _dynamicVolumes = [.. dynamicVolumes];

    /// <summary>Nomad: a node shows a dynamic host volume as one with an ID.</summary>
    public static IEnumerable<string> DynamicOf(IReadOnlyDictionary<string, HostVolume>? volumes) =>
        volumes?.Where(volume => volume.Value.ID.Length > 0).Select(volume => volume.Key) ?? [];

    /// <summary>Names each such volume with its kind, such as <c>the CSI volume pg</c>.</summary>
    public IReadOnlyList<string> Among(IEnumerable<GroupVolume> volumes) =>
    [
        .. from volume in volumes
           let kind = KindOf(volume)
           where kind is not null
           select $"the {kind} volume {volume.Source}",
    ];

    private string? KindOf(GroupVolume volume) =>
        volume.Type == GroupVolume.Csi ? "CSI"
        : volume.PerAlloc ? "per_alloc"
        : volume.Sticky ? "sticky"
        : volume.AccessMode == SingleWriter && _dynamicVolumes.Contains(volume.Source) ? SingleWriter
        : null;
}
