using NomadNodes.Emulator.Journal;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds clients that purge a node whose agent would register it again.</summary>
internal sealed class LivePurgeHints(ClusterWarnings warnings, NodeAgentStates agents) : IDetector
{
    public void OnWritten(WriteRecord write)
    {
        if (write.Request is not { IsOfClient: true } purge || NodePaths.NodeOf(purge.Path) is null)
        {
            return;
        }

        foreach (var edit in write.Nodes)
        {
            if (edit is { Before: { } node, After: null } && IsAlive(node))
            {
                warnings.Report(HintKind.PurgedWhileAlive, subject: "", (node, purge), static seen => new Mistake(
                    $"The node {NodeText.NameOf(seen.node)} was purged while its machine ran. On a real cluster, it registers again.",
                    RequestText.Of(seen.purge),
                    "Terminate the machine before the purge, and wait until the node is down or disconnected. "
                        + "In a test, let the fake cloud terminate the node with ByService: true."));
            }
        }
    }

    // A test can also stand in for the end of a machine by silencing its agent, or by setting its status.
    private bool IsAlive(Node node) =>
        node.Status is not (NodeStatus.Down or NodeStatus.Disconnected) && !agents.Of(UuidKey.Of(node.ID)).Silent;
}
