using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts volumes, volume mounts and CSI plugin tasks to their canonical form.</summary>
internal static class VolumeCanonical
{
    private static readonly BlockDefaults MountOptions = new(("FSType", ""), ("MountFlags", null));

    /// <summary>Nomad: volumes with an unknown type are left out.</summary>
    public static IReadOnlyDictionary<string, GroupVolume>? Of(Dictionary<string, GroupVolumeRequest?>? sent) =>
        sent is not { Count: > 0 } ? null : sent
            .Where(volume => volume.Value?.Type is GroupVolume.Host or GroupVolume.Csi)
            .OrderBy(volume => volume.Key, StringComparer.Ordinal)
            .ToDictionary(volume => volume.Key, volume => Of(volume.Value!), StringComparer.Ordinal);

    /// <summary>Nomad: a mount without a volume is left out, but an empty name is a validation error.</summary>
    public static IReadOnlyList<VolumeMount>? Mounts(List<VolumeMountRequest?>? sent) =>
        RequestList.Convert(sent?.FindAll(mount => mount?.Volume is not null), mount => new VolumeMount
        {
            Volume = mount.Volume!,
            Destination = mount.Destination,
            ReadOnly = mount.ReadOnly,
            PropagationMode = mount.PropagationMode.Length > 0 ? mount.PropagationMode : "private",
            SELinuxLabel = mount.SELinuxLabel,
        });

    public static TaskCSIPluginConfig? Plugin(TaskCSIPluginConfigRequest? sent)
    {
        if (sent is null)
        {
            return null;
        }

        return new()
        {
            ID = sent.ID,
            Type = sent.Type,
            MountDir = sent.MountDir.Length > 0 ? sent.MountDir : "/csi",
            StagePublishBaseDir = sent.StagePublishBaseDir.Length > 0 ? sent.StagePublishBaseDir : "/local/csi",
            HealthTimeout = sent.HealthTimeout == 0 ? 30 * GoDuration.Second : sent.HealthTimeout,
        };
    }

    private static GroupVolume Of(GroupVolumeRequest sent) => new()
    {
        Name = sent.Name,
        Type = sent.Type,
        Source = sent.Source,
        ReadOnly = sent.ReadOnly,
        Sticky = sent.Sticky,
        AccessMode = sent.AccessMode,
        AttachmentMode = sent.AttachmentMode,
        MountOptions = MountOptions.OfEvenIfEmpty(sent.MountOptions),
        PerAlloc = sent.PerAlloc,
    };
}
