using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Registers a node for its agent. Nomad: a new node has the status and eligibility that the agent reports. An existing node keeps its
/// CreateIndex, events, status, eligibility and drain with their times, and everything else is replaced. A node pool that does not exist is
/// created in the same write.
/// </summary>
internal static class NodeRegistration
{
    /// <summary>Returns null if the node may register.</summary>
    public static ApiError? Check(WriteTransaction write, Node node)
    {
        if (node.NodePool == NodePool.All)
        {
            return NodeAgentErrors.NodeInAllPool;
        }

        if (node.NodePool.Length > 0 && !NodePoolName.IsValid(node.NodePool))
        {
            return NodeAgentErrors.InvalidNodePool(node.NodePool);
        }

        var known = write.Nodes.Find(UuidKey.Of(node.ID));
        return known is not null && node.SecretID.Length > 0 && known.SecretID != node.SecretID ? NodeAgentErrors.SecretMismatch : null;
    }

    /// <summary>Stores the node. Returns it if the registration requires evaluations of jobs.</summary>
    public static Node? Register(WriteTransaction write, Node sent) => Register(write, new PreparedNode(sent));

    /// <inheritdoc cref="Register(WriteTransaction, Node)"/>
    public static Node? Register(WriteTransaction write, PreparedNode prepared)
    {
        var index = write.NextIndex();
        var known = write.Nodes.Find(prepared.Key);
        var node = prepared.Node with
        {
            StatusUpdatedAt = write.Now.UnixSeconds,
            ModifyIndex = index,
            IdentitySigningKeyID = prepared.HasIdentity ? write.Identity.SigningKeyId : known?.IdentitySigningKeyID ?? "",
        };
        CreatePool(write, node.NodePool, index);
        var stored = known is null ? AsNew(node, index, write.Now) : AsKnown(node, known);
        write.Nodes.Put(stored, index);
        write.PluginsIndex.MoveTo(index);
        write.Events.Node(EventType.NodeRegistration, stored);
        write.Events.PluginsOf(EventType.NodeRegistration, stored);
        return NodeDifference.RequiresEvaluations(known, stored) ? stored : null;
    }

    /// <summary>Registers a node that a document describes. A new node has the drain and the events of the document.</summary>
    public static Node? RegisterDescribed(WriteTransaction write, Node described)
    {
        var key = UuidKey.Of(described.ID);
        var isNew = write.Nodes.Find(key) is null;
        var changed = Register(write, described);
        if (isNew && (described.DrainStrategy is not null || described.LastDrain is not null || described.Events is { Count: > 0 }))
        {
            DescribedHistory.Put(write, write.Nodes.Find(key)!, described);
        }

        return changed;
    }

    private static Node AsNew(Node node, ulong index, Timestamp now) => node with
    {
        CreateIndex = index,
        DrainStrategy = null,
        LastDrain = null,
        LastMissedHeartbeatIndex = 0,
        LastAllocUpdateIndex = 0,
        Events = [NodeEvents.Registered(now)],
    };

    private static Node AsKnown(Node node, Node known) => node with
    {
        SecretID = known.SecretID,
        CreateIndex = known.CreateIndex,
        Status = known.Status,
        SchedulingEligibility = known.SchedulingEligibility,
        DrainStrategy = known.DrainStrategy,
        LastDrain = known.LastDrain,
        LastMissedHeartbeatIndex = known.LastMissedHeartbeatIndex,
        LastAllocUpdateIndex = known.LastAllocUpdateIndex,
        Events = known.Events,
    };

    private static void CreatePool(WriteTransaction write, string name, ulong index)
    {
        if (write.NodePools.Find(new TextKey(name)) is not null)
        {
            return;
        }

        var pool = NodePool.ForNode(name, index);
        write.NodePools.PutQuietly(pool);
        write.Events.NodePool(EventType.NodeRegistration, pool);
    }
}

/// <summary>The part of a registration that does not depend on the state. Any thread can create it.</summary>
internal sealed class PreparedNode(Node sent)
{
    public UuidKey Key { get; } = UuidKey.Of(sent.ID);

    public Node Sent { get; } = sent;

    public Node Node { get; } = NodeCanonical.Registered(sent);

    public bool HasIdentity { get; } = NodeIdentity.HasIdentity(sent);
}

/// <summary>
/// Checks whether a node's agent is new enough to have a signed identity. Nomad: the attribute nomad.version must be 1.11.0 or later.
/// Pre-release and build metadata are ignored.
/// </summary>
internal static class NodeIdentity
{
    private static readonly SoftwareVersion First = SoftwareVersion.Parse("1.11.0", strict: true)!;

    public static bool HasIdentity(Node node) =>
        node.Attributes is not null
        && node.Attributes.TryGetValue("nomad.version", out var text)
        && SoftwareVersion.Parse(text, strict: true)?.CompareSegments(First) >= 0;
}
