using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// The permissions that the volumes and CSI plugins of a job require. Nomad: a registration and a revert require them, but neither a plan
/// nor a change of the count.
/// </summary>
internal static class VolumePermissions
{
    public static bool AllowVolumesOf(this Permissions permissions, Job job)
    {
        var groups = job.TaskGroups ?? [];
        var volumes = groups.SelectMany(group => group.Volumes?.Values ?? []);
        var hasPlugin = groups.SelectMany(group => group.Tasks ?? []).Any(task => task.CSIPluginConfig is not null);
        return volumes.All(volume => AllowVolume(permissions, volume, job.Namespace))
            && (!hasPlugin || permissions.Allow(Permission.Namespace(job.Namespace, NamespaceCapability.CsiRegisterPlugin)));
    }

    /// <summary>Nomad: only the <c>read_only</c> of the volume counts, not that of its mounts.</summary>
    private static bool AllowVolume(Permissions permissions, GroupVolume volume, string ns)
    {
        if (volume.Type == GroupVolume.Csi)
        {
            return permissions.Allow(Permission.Namespace(ns, NamespaceCapability.CsiMountVolume))
                && permissions.Allow(Permission.PluginRead);
        }

        return permissions.Allow(Permission.HostVolume(volume.Source, HostVolumeCapability.MountReadwrite))
            || (volume.ReadOnly && permissions.Allow(Permission.HostVolume(volume.Source, HostVolumeCapability.MountReadonly)));
    }
}
