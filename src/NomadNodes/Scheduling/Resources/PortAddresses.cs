using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Finds the addresses of a node on which a port of a group can be.</summary>
internal static class PortAddresses
{
    /// <summary>Gets the name of the port's host network, or null if that refers to a value that the node does not have.</summary>
    internal static string? NetworkOf(Port port, Node node) =>
        port.HostNetwork.Length == 0 ? HostNetwork.Default : Target.Resolve(port.HostNetwork, node);

    /// <summary>Gets the addresses in the order in which they are tried. Each node has the default network.</summary>
    internal static List<string> Of(Port port, Node node)
    {
        var name = NetworkOf(port, node);
        List<string> addresses =
            [.. from address in node.NodeResources?.Addresses() ?? [] where address.Alias == name select address.Address];
        return addresses.Count == 0 && name == HostNetwork.Default ? [node.NodeResources?.DefaultAddress() ?? ""] : addresses;
    }
}

/// <summary>A port of a node. Nomad: two ports collide only if they have the same address and number.</summary>
internal readonly record struct NodePort(string Address, int Number);
