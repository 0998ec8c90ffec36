using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The volumes of a group, and where its tasks see them.</summary>
internal static class VolumeValidation
{
    private const string SingleNodeReader = "single-node-reader-only";
    private const string SingleNodeWriter = "single-node-writer";

    /// <param name="type">The job's.</param>
    public static void AddVolumes(ValidationErrors errors, TaskGroup group, string type)
    {
        foreach (var (name, volume) in group.Volumes ?? new Dictionary<string, GroupVolume>())
        {
            var inner = new ValidationErrors();
            inner.AddIf(volume.Source.Length == 0, "volume has an empty source");
            if (volume.PerAlloc)
            {
                inner.AddIf(type is JobType.System or JobType.Sysbatch, "volume cannot be per_alloc for system or sysbatch jobs");
                inner.AddIf(group.Update?.Canary > 0, "volume cannot be per_alloc when canaries are in use");
                inner.AddIf(volume.Sticky, "volume cannot be per_alloc and sticky at the same time");
            }

            if (volume.Type == GroupVolume.Csi)
            {
                AddCsi(inner, volume, isShared: group.Count > 1 && !volume.PerAlloc);
            }
            else
            {
                AddHost(inner, volume);
            }

            errors.AddFrame($"Task group volume validation for {name} failed", inner);
        }
    }

    public static void AddMounts(ValidationErrors errors, JobTask task, TaskGroup group)
    {
        var mounts = task.VolumeMounts ?? [];
        for (var i = 0; i < mounts.Count; i++)
        {
            var mount = mounts[i];
            var isDefined = group.Volumes?.ContainsKey(mount.Volume) == true;
            errors.AddIf(!isDefined, $"Volume Mount ({i}) references undefined volume {mount.Volume}");
            var inner = new ValidationErrors();
            inner.AddIf(mount.Volume.Length == 0, "volume mount references an empty volume");
            inner.AddIf(
                mount.PropagationMode is not ("private" or "host-to-task" or "bidirectional"),
                $"volume mount has an invalid propagation mode: {GoText.Quote(mount.PropagationMode)}");
            inner.AddIf(
                mount.SELinuxLabel is not ("" or "z" or "Z"),
                $"volume mount has an invalid SELinux label: {GoText.Quote(mount.SELinuxLabel)}");
            if (inner.Count > 0)
            {
                errors.Add($"Volume Mount ({i}) is invalid: \"{MultiError.Text(inner)}\"");
            }
        }
    }

    private static void AddHost(ValidationErrors errors, GroupVolume volume)
    {
        var mode = volume.AccessMode;
        errors.AddIf(volume.MountOptions is not null, "host volumes cannot have mount options");
        errors.AddIf(mode == SingleNodeReader && !volume.ReadOnly, $"{mode} volumes must be read-only");
        errors.AddIf(
            mode is not ("" or SingleNodeReader or SingleNodeWriter or "single-node-single-writer" or "single-node-multi-writer"),
            $"host volumes cannot be mounted with {mode} access mode");
    }

    /// <param name="isShared">Whether several allocations use the same volume.</param>
    private static void AddCsi(ValidationErrors errors, GroupVolume volume, bool isShared)
    {
        var mode = volume.AccessMode;
        errors.AddIf(volume.AttachmentMode.Length == 0, "CSI volumes must have an attachment mode");
        errors.AddIf(volume.AttachmentMode == "block-device" && volume.MountOptions is not null, "block devices cannot have mount options");
        errors.AddIf(mode.Length == 0, "CSI volumes must have an access mode");
        errors.AddIf(mode is SingleNodeReader or "multi-node-reader-only" && !volume.ReadOnly, $"{mode} volumes must be read-only");
        var onlyUser = mode switch
        {
            SingleNodeReader => "reader",
            SingleNodeWriter => "reader or writer",
            "multi-node-single-writer" when !volume.ReadOnly => "writer",
            _ => null,
        };
        errors.AddIf(isShared && onlyUser is not null, $"volume with {mode} access mode allows only one {onlyUser}");
    }
}
