using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Gives a new node the events and the drain of its document, which a registration ignores.</summary>
internal static class DescribedHistory
{
    public static void Put(WriteTransaction write, Node registered, Node described)
    {
        var node = registered with
        {
            LastDrain = described.LastDrain,
            Events = described.Events is { Count: > 0 } events ? events : registered.Events,
        };
        switch (described.DrainStrategy)
        {
            case null:
                write.Nodes.Put(node, write.Index);
                break;
            case { StartedAt.IsZero: true } drain:
                NodeChange.Put(write, Begin(node, drain, write.NextIndex(), write.Now), EventType.NodeDrain);
                break;
            case var drain:
                write.Nodes.Put(Continue(node, drain), write.Index);
                break;
        }
    }

    private static Node Begin(Node node, DrainStrategy drain, ulong index, Timestamp time)
    {
        // A saved list has no strategy, but its LastDrain says who has requested the drain.
        var saved = node.LastDrain is { Status: DrainStatus.Draining } last ? last : null;
        var accessor = saved?.AccessorID ?? DrainMetadata.AccessorWithoutToken;
        return NodeDrainRules.Apply(node, new DrainChange(drain.DrainSpec, MarkEligible: false, saved?.Meta, accessor), index, time);
    }

    /// <summary>Adds what a handwritten drain lacks. Without its ForceDeadline, it would be forced at once.</summary>
    private static Node Continue(Node node, DrainStrategy drain)
    {
        var begun = Begin(node, drain, node.ModifyIndex, drain.StartedAt);
        return node with
        {
            DrainStrategy = drain.ForceDeadline.IsZero ? begun.DrainStrategy : drain,
            LastDrain = node.LastDrain ?? begun.LastDrain,
            SchedulingEligibility = begun.SchedulingEligibility,
        };
    }
}
