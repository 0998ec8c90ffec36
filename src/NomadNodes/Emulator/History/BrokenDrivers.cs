using System.Collections.Immutable;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>
/// The drivers that have failed during the test, and have not recovered. A node alone does not show them, because after a reboot they look
/// like the drivers that its machine has never had.
/// </summary>
internal sealed record BrokenDrivers(ImmutableDictionary<string, ImmutableHashSet<string>> ByNode)
{
    public static BrokenDrivers None { get; } = new(ImmutableDictionary<string, ImmutableHashSet<string>>.Empty);

    /// <param name="edit">A write of a node.</param>
    /// <param name="agent">The state of its agent before that write is saved.</param>
    public static IEnumerable<string> FailedIn(RowEdit<Node> edit, NodeAgentState agent) => edit switch
    {
        // A running machine that returns after a purge is the same as before.
        { Before: null, After.Drivers: { } drivers } when agent.Phase is not AgentPhase.Purged =>
            drivers.Keys.Where(name => DriverHealth.HasFailed(drivers[name]) || HasFailedAtStart(edit.After, name, agent)),
        _ => HealthyOnlyIn(edit.Before, edit.After),
    };

    public static IEnumerable<string> RecoveredIn(RowEdit<Node> edit) => HealthyOnlyIn(edit.After, edit.Before);

    public ImmutableHashSet<string> Of(string node) => ByNode.GetValueOrDefault(node, []);

    /// <summary>Follows a write. A removed node keeps its failures, because a purged machine joins again with them.</summary>
    public BrokenDrivers After(RowEdit<Node> edit, IEnumerable<string> failed)
    {
        if (edit.After is not { } node)
        {
            return this;
        }

        var broken = Of(node.ID).Union(failed).Where(name => IsUnhealthy(node, name)).ToImmutableHashSet();
        return new(broken.IsEmpty ? ByNode.Remove(node.ID) : ByNode.SetItem(node.ID, broken));
    }

    // After its start, the node shows such a driver like one that the machine has never had.
    private static bool HasFailedAtStart(Node node, string driver, NodeAgentState agent) =>
        agent.DriversAtStart?.GetValueOrDefault(driver) is { Healthy: false } && IsUnhealthy(node, driver);

    private static IEnumerable<string> HealthyOnlyIn(Node? node, Node? other) =>
        node?.Drivers?.Keys.Where(name => node.Drivers[name] is { Healthy: true } && IsUnhealthy(other, name)) ?? [];

    private static bool IsUnhealthy(Node? node, string driver) => node?.Drivers?.GetValueOrDefault(driver) is { Healthy: false };
}
