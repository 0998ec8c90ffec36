using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The effects of a change of the eligibility on a node.</summary>
internal static class NodeEligibilityRules
{
    public static Node Apply(Node node, string eligibility, ulong index, Timestamp now) => node with
    {
        SchedulingEligibility = eligibility,
        StatusUpdatedAt = now.UnixSeconds,
        ModifyIndex = index,
        Events = NodeEvents.Append(node.Events, NodeEvents.MarkedAs(eligibility, now, index)),
    };
}
