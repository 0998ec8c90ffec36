using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The permissions in a namespace that the lists require. Nomad: some lists require only one of several permissions.</summary>
internal static class EmptyListPermissions
{
    public static bool CsiVolumes(Permissions permissions, string ns) => HasAny(
        permissions,
        ns,
        NamespaceCapability.CsiListVolume,
        NamespaceCapability.CsiReadVolume,
        NamespaceCapability.CsiMountVolume,
        NamespaceCapability.ListJobs);

    public static bool CsiVolume(Permissions permissions, string ns) =>
        HasAny(permissions, ns, NamespaceCapability.CsiReadVolume, NamespaceCapability.CsiMountVolume, NamespaceCapability.ReadJob);

    /// <summary>Nomad: this list requires no permission. It contains the objects that the caller may read.</summary>
    public static bool HostVolumes(Permissions _, string __) => true;

    public static bool HostVolume(Permissions permissions, string ns) => HasAny(permissions, ns, NamespaceCapability.HostVolumeRead);

    public static bool Plugins(Permissions permissions, string _) => permissions.Allow(Permission.PluginList);

    public static bool Plugin(Permissions permissions, string _) => permissions.Allow(Permission.PluginRead);

    private static bool HasAny(Permissions permissions, string ns, params ReadOnlySpan<NamespaceCapability> capabilities)
    {
        foreach (var capability in capabilities)
        {
            if (permissions.Allow(Permission.Namespace(ns, capability)))
            {
                return true;
            }
        }

        return false;
    }
}
