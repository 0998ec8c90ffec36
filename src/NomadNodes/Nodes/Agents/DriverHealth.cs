using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>What an agent has found out about one of its drivers.</summary>
internal sealed record DriverHealth(string Name, bool Detected, bool Healthy, string Description)
{
    public const string HealthyText = "Healthy";

    private string Attribute => $"driver.{Name}";

    public static DriverHealth Of(string name, DriverInfo info) => new(name, info.Detected, info.Healthy, info.HealthDescription);

    /// <summary>Gets the description of a driver for which the test gives none.</summary>
    public static string UsualDescription(string name, bool detected, bool healthy) => (name, detected, healthy) switch
    {
        (_, _, true) => HealthyText,
        ("docker", _, _) => "Failed to connect to docker daemon",
        (_, true, _) => "Unhealthy",
        _ => "",
    };

    /// <summary>Gives the drivers of a generated node the health that they had earlier.</summary>
    public static Node Restore(Node generated, IReadOnlyDictionary<string, DriverInfo>? earlier)
    {
        var node = generated;
        foreach (var (name, usual) in generated.Drivers!)
        {
            if (earlier?.GetValueOrDefault(name) is { } info && Of(name, info) != Of(name, usual))
            {
                node = Of(name, info).ApplyTo(node, info.UpdateTime);
            }
        }

        return node;
    }

    /// <summary>Returns the node as its agent registers it after a reboot.</summary>
    public static Node AfterReboot(Node planned, Timestamp at) => AfterRestart(planned, known: planned, at);

    /// <summary>Returns the node as its agent registers it after a restart. A driver whose state the caller changes is as sent.</summary>
    public static Node AfterRestart(Node sent, Node known, Timestamp at)
    {
        var node = sent;
        foreach (var (name, info) in sent.Drivers ?? CompactMap<DriverInfo>.Empty)
        {
            if (HasFailed(info) && HasFailed(known.Drivers?.GetValueOrDefault(name)))
            {
                node = Of(name, info).AtStart().ApplyTo(node, at);
            }
        }

        return node;
    }

    /// <summary>Gets whether the agent has found the driver, and cannot use it.</summary>
    public static bool HasFailed(DriverInfo? info) => info is { Detected: true, Healthy: false };

    /// <summary>
    /// Nomad: an agent that starts does not detect a driver that fails. Unlike there, attributes such as the driver's version stay, because
    /// its recovery has no other source for them.
    /// </summary>
    public DriverHealth AtStart() => this with { Detected = Healthy };

    /// <summary>Returns the node as its agent sends it with this health. The node must list the driver.</summary>
    public Node ApplyTo(Node node, Timestamp at)
    {
        var drivers = node.Drivers!.ToDictionary(StringComparer.Ordinal);
        var attributes = Detected == drivers[Name].Detected ? node.Attributes : WithDetection(node.Attributes);
        drivers[Name] = new DriverInfo
        {
            Attributes = Healthy ? OwnAttributes(attributes) : [],
            Detected = Detected,
            Healthy = Healthy,
            HealthDescription = Description,
            UpdateTime = at,
        };
        return node with { Attributes = attributes, Drivers = drivers };
    }

    // Nomad: a node keeps the other attributes of a driver that has gone, such as its version.
    private Dictionary<string, string> WithDetection(IReadOnlyDictionary<string, string>? ofNode)
    {
        var attributes = ofNode?.ToDictionary(StringComparer.Ordinal) ?? [];
        if (Detected)
        {
            attributes[Attribute] = "1";
        }
        else
        {
            attributes.Remove(Attribute);
        }

        return attributes;
    }

    // Nomad: the attribute with the driver's name is "1" in the node, and "true" in the driver.
    private Dictionary<string, string> OwnAttributes(IReadOnlyDictionary<string, string>? ofNode)
    {
        var details = (ofNode ?? CompactMap<string>.Empty).Where(pair => pair.Key.StartsWith($"{Attribute}.", StringComparison.Ordinal));
        return details.Prepend(new(Attribute, "true")).ToDictionary(StringComparer.Ordinal);
    }
}
