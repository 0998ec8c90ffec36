using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The requirements of a group for a node besides its resources: volumes, a network mode, host networks and devices.</summary>
internal sealed class HostRequirements
{
    private const string MissingVolumes = "missing compatible host volumes";
    private const string MissingNetwork = "missing network";
    private const string MissingDevices = "missing devices";

    private readonly List<GroupVolume> _volumes = [];
    private readonly string? _missingCsiVolumes;
    private readonly List<Port> _ports = [];
    private readonly List<DeviceRequest> _devices;
    private readonly string _networkMode;

    internal HostRequirements(TaskGroup group, OperandCache operands)
    {
        _networkMode = group.Networks is [var network, ..] ? network.Mode : "";
        _devices = [.. DeviceRequest.Of(group, operands)];
        foreach (var requested in group.Networks ?? [])
        {
            _ports.AddRange(
                (requested.ReservedPorts ?? [])
                    .Concat(requested.DynamicPorts ?? [])
                    .Where(port => port.HostNetwork is not ("" or HostNetwork.Default)));
        }

        var volumes = (group.Volumes ?? new Dictionary<string, GroupVolume>()).Values;
        _volumes.AddRange(volumes.Where(volume => volume.Type == GroupVolume.Host));
        // This server has no CSI volumes.
        var csi = volumes.Where(volume => volume.Type == GroupVolume.Csi).Select(volume => volume.Source).ToList();
        _missingCsiVolumes = csi.Count > 0 ? $"missing CSI volume(s) {string.Join(", ", csi)}" : null;
    }

    /// <summary>Gets whether the group requires nothing, like most groups.</summary>
    internal bool IsEmpty => _volumes.Count + _devices.Count + _ports.Count == 0 && _missingCsiVolumes is null && UsesHostNetwork;

    /// <summary>Gets the device or the network that the node lacks, in the form of the metrics, or null.</summary>
    internal string? MissingHardware(Node node) => IsEmpty ? null : FindMissingHardware(node);

    internal string? MissingVolume(Node node)
    {
        foreach (var volume in _volumes)
        {
            if (!HasVolume(node, volume))
            {
                return MissingVolumes;
            }
        }

        return _missingCsiVolumes;
    }

    private bool UsesHostNetwork => _networkMode is "" or "none" or "host";

    private string? FindMissingHardware(Node node)
    {
        if (_devices.Exists(device =>
            device.Count > device.Matching(node).Sum(found => found.Instances?.Count(instance => instance.Healthy) ?? 0)))
        {
            return MissingDevices;
        }

        if (!HasNetwork(node))
        {
            return MissingNetwork;
        }

        if (_ports.Find(port => PortAddresses.Of(port, node).Count == 0) is { } port)
        {
            return PortAddresses.NetworkOf(port, node) is { } name
                ? $"missing host network \"{name}\" for port \"{port.Label}\""
                : $"invalid host network \"{port.HostNetwork}\" template for port \"{port.Label}\"";
        }

        return null;
    }

    private static bool HasVolume(Node node, GroupVolume requested) =>
        node.HostVolumes?.GetValueOrDefault(requested.Source) is { } volume && (requested.ReadOnly || !volume.ReadOnly);

    /// <summary>Each node has the network of the host. Other network modes must be reported by the client.</summary>
    private bool HasNetwork(Node node) =>
        UsesHostNetwork
        || (node.NodeResources?.Networks ?? []).Any(network => network.Mode == _networkMode)
        || (node.NodeResources?.NodeNetworks ?? []).Any(network => network.Mode == _networkMode);
}
