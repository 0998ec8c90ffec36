using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The times that a machine takes from its start until its node is ready.</summary>
/// <param name="JoinAfter">The time until its agent registers the node.</param>
/// <param name="ReadyAfter">The time for which the node is then initializing.</param>
internal sealed record BootTimes(TimeSpan JoinAfter, TimeSpan ReadyAfter)
{
    public static BootTimes None { get; } = new(TimeSpan.Zero, TimeSpan.Zero);

    public bool IsAbsentAtFirst => JoinAfter > TimeSpan.Zero;

    /// <summary>Returns the node with the status with which it joins.</summary>
    public Node Joining(Node node) => node with { Status = ReadyAfter > TimeSpan.Zero ? NodeStatus.Initializing : NodeStatus.Ready };
}
