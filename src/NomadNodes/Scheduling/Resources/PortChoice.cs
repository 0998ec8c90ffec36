namespace NomadNodes.Scheduling;

/// <summary>Chooses an address and a number on a node for each port of a group.</summary>
internal sealed class PortChoice
{
    private const int RandomTries = 20;

    private readonly NodeCapacity _capacity;
    private readonly NodeUsage _usage;
    private readonly Random? _random;
    private readonly NodePort[] _ports;

    // Nomad: a dynamic port does not get the number of another port of its allocation, even on another address.
    private readonly HashSet<int> _numbers = [];

    // The lowest number of each address that can still be free.
    private readonly Dictionary<string, int> _lowest = [];

    /// <remarks><paramref name="random"/>: selects the dynamic ports. Without it, they get the lowest free numbers.</remarks>
    internal PortChoice(IReadOnlyList<RequestedPort> requested, NodeCapacity capacity, NodeUsage usage, Random? random = null)
    {
        (_capacity, _usage, _random) = (capacity, usage, random);
        _ports = new NodePort[requested.Count];
        Failure = ChooseStatic(requested) ?? ChooseDynamic(requested);
    }

    /// <summary>Gets the reason why a port has no place, in the form of the metrics, or null if all have one.</summary>
    internal string? Failure { get; }

    /// <summary>Gets the ports in the order of the request.</summary>
    internal IReadOnlyList<NodePort> Ports => _ports;

    private string? ChooseStatic(IReadOnlyList<RequestedPort> requested)
    {
        var chosen = new HashSet<NodePort>();
        foreach (var (at, request) in requested.Index().Where(entry => entry.Item.IsStatic))
        {
            if (FindStatic(request, chosen) is not { } port)
            {
                return $"network: reserved port collision {request.Port.Label}={(int)request.Port.Value}";
            }

            _ports[at] = port;
            _numbers.Add(port.Number);
        }

        return null;
    }

    private NodePort? FindStatic(RequestedPort request, HashSet<NodePort> chosen)
    {
        foreach (var address in _capacity.AddressesOf(request))
        {
            var port = new NodePort(address, (int)request.Port.Value);
            if (request.Port.IgnoreCollision || (!_capacity.IsTaken(port, _usage) && chosen.Add(port)))
            {
                return port;
            }
        }

        return null;
    }

    private string? ChooseDynamic(IReadOnlyList<RequestedPort> requested)
    {
        foreach (var (at, request) in requested.Index().Where(entry => !entry.Item.IsStatic))
        {
            if (_capacity.AddressesOf(request).Select(FindDynamic).FirstOrDefault(found => found is not null) is not { } port)
            {
                return "network: dynamic port selection failed";
            }

            _ports[at] = port;
            _numbers.Add(port.Number);
        }

        return null;
    }

    private NodePort? FindDynamic(string address)
    {
        var (min, max) = (_capacity.MinDynamicPort, _capacity.MaxDynamicPort);
        for (var i = 0; _random is not null && i < RandomTries; i++)
        {
            var port = new NodePort(address, _random.Next(min, max + 1));
            if (IsFree(port))
            {
                return port;
            }
        }

        for (var number = _lowest.GetValueOrDefault(address, min); number <= max; number++)
        {
            var port = new NodePort(address, number);
            if (IsFree(port))
            {
                _lowest[address] = number + 1;
                return port;
            }
        }

        return null;
    }

    private bool IsFree(NodePort port) => !_numbers.Contains(port.Number) && !_capacity.IsTaken(port, _usage);
}
