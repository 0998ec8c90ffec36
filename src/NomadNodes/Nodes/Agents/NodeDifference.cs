using System.Collections.ObjectModel;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>Decides whether the scheduler looks at the jobs of a node after its agent has sent it.</summary>
internal static class NodeDifference
{
    /// <param name="known">The node before the write, or null if it is new.</param>
    /// <param name="stored">The node after the write.</param>
    public static bool RequiresEvaluations(Node? known, Node stored) => (known, stored.Status) switch
    {
        // Nomad: a node that is down causes evaluations each time, even if nothing has changed.
        (_, NodeStatus.Down) => true,
        (null, var status) => status is NodeStatus.Ready,
        ({ } before, _) => !HasSameDescription(before, stored) || !HasSameEquipment(before, stored),
    };

    public static bool HasSameDrivers(Node known, Node stored) => HaveSameEntries(known.Drivers, stored.Drivers, HaveSameJson);

    private static bool HasSameDescription(Node known, Node stored) =>
        NamesOf(known) == NamesOf(stored)
        && HaveSameEntries(known.Meta, stored.Meta, string.Equals)
        && HaveSameEntries(known.Attributes, stored.Attributes, string.Equals);

    // Nomad: devices are the only resources that count. More CPU, memory or disk causes no evaluation.
    private static bool HasSameEquipment(Node known, Node stored) =>
        HasSameDrivers(known, stored)
        && HaveSameEntries(known.HostVolumes, stored.HostVolumes, HaveSameJson)
        && DevicesOf(known).SequenceEqual(DevicesOf(stored), EqualityComparer<NodeDeviceResource>.Create(HaveSameJson));

    private static (string, string, string, string) NamesOf(Node node) => (node.Name, node.Datacenter, node.NodePool, node.NodeClass);

    private static IReadOnlyList<NodeDeviceResource> DevicesOf(Node node) => node.NodeResources?.Devices ?? [];

    /// <summary>Compares maps in any order. A missing map equals an empty one.</summary>
    private static bool HaveSameEntries<T>(
        IReadOnlyDictionary<string, T>? left, IReadOnlyDictionary<string, T>? right, Func<T, T, bool> same)
    {
        left ??= ReadOnlyDictionary<string, T>.Empty;
        right ??= ReadOnlyDictionary<string, T>.Empty;
        return left.Count == right.Count && left.All(entry => right.TryGetValue(entry.Key, out var other) && same(entry.Value, other));
    }

    // The equality of a record compares its lists and maps by reference.
    private static bool HaveSameJson(IWireForm? left, IWireForm? right) =>
        ReferenceEquals(left, right)
        || (left is not null && right is not null && WireBytes.Of(left).AsSpan().SequenceEqual(WireBytes.Of(right)));
}
