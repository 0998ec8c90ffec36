using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The ports that a node assigns to an allocation. The node must have enough free ports.</summary>
internal sealed class PortOffer
{
    private const int RandomTries = 20;

    private readonly Dictionary<RequestedPort, int> _values = [];
    private readonly PlacementNode _node;

    private PortOffer(PlacementNode node) => _node = node;

    /// <summary>Gets the ports of the group's network, or null if the group requests none.</summary>
    internal IReadOnlyList<AllocatedPortMapping>? Mappings { get; private set; }

    internal static PortOffer Take(GroupResources resources, PlacementNode node, Random random)
    {
        var offer = new PortOffer(node);
        if (resources.Ports.Count == 0)
        {
            return offer;
        }

        var taken = new HashSet<int>(resources.Ports.Where(port => port.IsStatic).Select(port => (int)port.Port.Value));
        foreach (var port in resources.Ports)
        {
            offer._values[port] = port.IsStatic ? (int)port.Port.Value : offer.Dynamic(taken, random);
        }

        var mappings = offer._values
            .Where(entry => entry.Key.Task.Length == 0)
            .Select(entry => offer.Mapping(entry.Key.Port, entry.Value))
            .ToList();
        if (mappings.Count > 0)
        {
            offer.Mappings = mappings;
        }

        return offer;
    }

    /// <summary>Gets the requested networks with their assigned ports and address.</summary>
    /// <remarks><paramref name="task"/>: the name of the task, or an empty string for the group.</remarks>
    internal IReadOnlyList<NetworkResource>? Networks(string task, IReadOnlyList<NetworkResource>? requested)
    {
        if (requested is null || requested.Count == 0)
        {
            return null;
        }

        var isOfTask = task.Length > 0;
        return [.. requested.Select(network => network with
        {
            Device = isOfTask ? Host?.Device ?? "" : "",
            IP = isOfTask ? Host?.IP ?? "" : Address(""),
            ReservedPorts = Given(task, network.ReservedPorts, isStatic: true),
            DynamicPorts = Given(task, network.DynamicPorts, isStatic: false),
        })];
    }

    private IReadOnlyList<Port>? Given(string task, IReadOnlyList<Port>? ports, bool isStatic) =>
        ports is null ? null : [.. ports.Select(port => port.Assign(_values[new RequestedPort(task, port, isStatic)]))];

    private NetworkResource? Host => _node.Node.NodeResources?.Networks is [var first, ..] ? first : null;

    private AllocatedPortMapping Mapping(Port port, int value) =>
        new()
        {
            Label = port.Label,
            Value = value,
            To = port.Assign(value).To,
            HostIP = Address(port.HostNetwork),
            IgnoreCollision = port.IgnoreCollision,
        };

    private int Dynamic(HashSet<int> taken, Random random)
    {
        var (min, max) = (_node.Capacity.MinDynamicPort, _node.Capacity.MaxDynamicPort);
        for (var i = 0; i < RandomTries; i++)
        {
            var port = random.Next(min, max + 1);
            if (!Fit.IsTaken(port, _node.Capacity, _node.Usage) && taken.Add(port))
            {
                return port;
            }
        }

        var free = min;
        while (Fit.IsTaken(free, _node.Capacity, _node.Usage) || !taken.Add(free))
        {
            free++;
        }

        return free;
    }

    private string Address(string hostNetwork) => _node.Node.NodeResources?.AddressOf(hostNetwork) ?? "";
}
