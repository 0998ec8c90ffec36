using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>
/// Handles the reports of clients about their allocations. Clients of a real cluster use RPC, so Nomad has no /v1 endpoints for these
/// reports.
/// </summary>
internal sealed class ClientWriteService(StateStore store, Func<Guid> newId)
{
    /// <summary>
    /// Applies the reports of several nodes in one write, each at a separate index. Reports of nodes that have been removed or are down or
    /// disconnected are skipped. Returns the last index, or 0 if nothing was written.
    /// </summary>
    public Task<ulong> ReportAsync(IReadOnlyList<NodeReport> reports) => store.WriteAsync(write =>
    {
        var before = write.Index;
        foreach (var report in reports)
        {
            if (write.Nodes.Find(report.Node) is { Status: not (NodeStatus.Down or NodeStatus.Disconnected) } node)
            {
                new ClientReport(write, node, newId).Apply(report.Updates);
            }
        }

        return write.Index == before ? 0ul : write.Index;
    });

    /// <summary>Starts the allocations of a node that should run. They are running and, if a deployment requires it, healthy.</summary>
    public Task<Outcome<ulong>> RunAsync(UuidKey node) => WriteAsync(node, static (write, key) => Updates(
        write,
        key,
        alloc => alloc is { ClientStatus: AllocClientStatus.Pending, IsServerTerminal: false },
        AllocClientStatus.Running,
        // Unlike a simulated client, this step reports the health of a system job's allocation only during a deployment.
        alloc => alloc.NeedsHealth ? true : null));

    /// <summary>Ends the allocations of a node that should stop.</summary>
    public Task<Outcome<ulong>> StopAsync(UuidKey node) => WriteAsync(node, static (write, key) => Updates(
        write, key, alloc => alloc is { IsServerTerminal: true, IsClientTerminal: false }, AllocClientStatus.Complete));

    /// <summary>
    /// Reports a status for all allocations of a job that have not ended. Nomad: a lost allocation has not ended, because its client still
    /// reports the final status.
    /// </summary>
    /// <param name="node">The ID of the node.</param>
    /// <param name="jobId">The ID of the job.</param>
    /// <param name="status">A value of <see cref="AllocClientStatus"/>.</param>
    /// <param name="ns">The namespace of the job.</param>
    public Task<Outcome<ulong>> SetAsync(UuidKey node, string jobId, string status, string ns = Namespace.Default) =>
        WriteAsync(node, (write, key) => Updates(
            write, key, alloc => alloc.JobID == jobId && alloc.Namespace == ns && !alloc.IsOverForClient, status));

    private static List<ClientUpdate> Updates(
        WriteTransaction write, UuidKey node, Func<Allocation, bool> concerns, string status, Func<Allocation, bool?>? healthOf = null)
    {
        List<ClientUpdate> updates = [];
        foreach (var alloc in write.AllocsOnNode(node))
        {
            if (concerns(alloc))
            {
                updates.Add(new ClientUpdate(alloc.ID, status, healthOf?.Invoke(alloc)));
            }
        }

        return updates;
    }

    private Task<Outcome<ulong>> WriteAsync(UuidKey node, Func<WriteTransaction, UuidKey, IReadOnlyList<ClientUpdate>> choose) =>
        store.WriteAsync<Outcome<ulong>>(write =>
        {
            if (write.Nodes.Find(node) is not { } known)
            {
                return NodeAgentErrors.NodeNotFound;
            }

            if (known.Status is NodeStatus.Down or NodeStatus.Disconnected)
            {
                return NodeAgentErrors.MayNotUpdateAllocs(known.ID, known.Status);
            }

            var updates = choose(write, node);
            return updates.Count == 0 ? 0ul : new ClientReport(write, known, newId).Apply(updates);
        });
}

/// <summary>A client's report about the allocations of its node.</summary>
internal sealed record NodeReport(UuidKey Node, IReadOnlyList<ClientUpdate> Updates);
