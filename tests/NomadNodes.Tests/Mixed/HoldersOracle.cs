using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Mixed;

/// <summary>Checks that no port, device or ID has two holders.</summary>
internal static class HoldersOracle
{
    /// <param name="before">The state before the commit, or null after a replacement.</param>
    public static void Check(Snapshot? before, Snapshot state)
    {
        var resources = Tables.RecordsOf(state.Allocs).Where(alloc => !alloc.IsTerminal).SelectMany(ResourcesOf);
        Assert.Distinct(resources.Concat(HoldersOf(state).Select(holder => holder.Id)));
        if (before is not null)
        {
            // A new object with the ID of one of its own kind replaces it.
            var earlier = HoldersOf(before).ToDictionary();
            Assert.DoesNotContain(HoldersOf(state), holder => earlier.GetValueOrDefault(holder.Id, holder.Object) != holder.Object);
        }
    }

    private static IEnumerable<string> ResourcesOf(Allocation alloc) =>
    [
        .. (alloc.AllocatedResources?.Shared.Ports ?? []).Select(port => $"port {port.Value} of {alloc.NodeID}"),
        .. (alloc.AllocatedResources?.Tasks?.Values ?? [])
            .SelectMany(task => task.Devices ?? [])
            .SelectMany(kind => kind.DeviceIDs!)
            .Select(id => $"device {id} of {alloc.NodeID}"),
    ];

    private static IEnumerable<(string Id, string Object)> HoldersOf(Snapshot state) =>
    [
        .. Tables.RecordsOf(state.Nodes).SelectMany(node => new[] { (node.ID, $"node {node.Name}"), (node.SecretID, node.ID) }),
        .. Tables.RecordsOf(state.Allocs).Select(alloc => (alloc.ID, $"allocation of {alloc.JobID} on {alloc.NodeID}")),
        .. Tables.RecordsOf(state.Evals).Select(eval => (eval.ID, $"evaluation of {eval.JobID}")),
        .. Tables.RecordsOf(state.Deployments).Select(deployment => (deployment.ID, $"deployment of {deployment.JobID}")),
    ];
}
