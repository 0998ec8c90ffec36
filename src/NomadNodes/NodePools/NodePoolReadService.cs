using NomadNodes.Errors;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>Reads of node pools: the list, one pool, and a pool's nodes and jobs.</summary>
internal sealed class NodePoolReadService(StateStore store, BlockingQuery blocking, CurrentMode mode)
{
    public async ValueTask<Outcome<ListResult>> ListAsync(NodePoolListRequest request, ReadOptions options, CancellationToken aborted)
    {
        if (!RowFilter<NodePool>.Create(request.Filter, mode.ApiVersion, NodePoolFilterType.In, OlderRecords.In, aborted)
            .Succeeded(out var filter, out var error))
        {
            return error;
        }

        if (!request.Permissions.IsManagement)
        {
            filter = filter.And(pool => request.Permissions.Allow(Permission.NodePool(pool.Name, NodePoolCapability.Read)));
        }

        return await blocking.RunAsync(new NodePoolListQuery(store, request, filter, mode), options, aborted);
    }

    public async ValueTask<Outcome<RowResult>> FindAsync(string name, ReadOptions options, CancellationToken aborted)
    {
        return await blocking.RunAsync(new NodePoolQuery(store, name, mode), options, aborted);
    }

    public async ValueTask<Outcome<ListResult>> NodesAsync(
        string name, NodeListRequest request, ReadOptions options, CancellationToken aborted)
    {
        return await blocking.RunAsync(new NodePoolNodesQuery(store, name, request, mode, aborted), options, aborted);
    }

    public async ValueTask<Outcome<ListResult>> JobsAsync(
        string name, JobListRequest request, ReadOptions options, CancellationToken aborted)
    {
        return await blocking.RunAsync(new NodePoolJobsQuery(store, name, request, options, mode, aborted), options, aborted);
    }
}

/// <summary>
/// Finds a node pool. Nomad: only changes of the pool itself wake the reader. If the pool does not exist, changes of pools with similar
/// names do, too.
/// </summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodePoolQuery(StateStore store, string name, CurrentMode mode) : IBlockingQuery<RowResult>
{
    public void Watch(ref WatchSet keys)
    {
        var pools = store.Current.NodePools;
        keys.Add(pools.Find(new TextKey(name)) is null
            ? WatchKey.Prefix(StateTable.NodePools, NameBranch.WatchedPartOfMissing(pools.Rows, name))
            : WatchKey.Exact(StateTable.NodePools, name));
    }

    public RowResult Run()
    {
        var pools = store.Current.NodePools;
        if (pools.Find(new TextKey(name)) is not { } row)
        {
            return new RowResult(Math.Max(1, pools.Index), null);
        }

        return OlderPoolElements.For(mode) is { } older
            ? new RowResult(row.Record.ModifyIndex, older.Write(row.Record))
            : new RowResult(row.Record.ModifyIndex, null, row);
    }

    public ulong IndexOf(RowResult response) => response.Index;
}
