using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>
/// Lists the nodes of a pool. Nomad: the pool <c>all</c> contains every node. For a pool that does not exist, the list is empty, the index
/// is 0 and the filter is not parsed.
/// </summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodePoolNodesQuery(
    StateStore store, string pool, NodeListRequest request, CurrentMode mode, CancellationToken aborted)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys)
    {
        keys.Add(WatchKey.Exact(StateTable.NodePools, pool));
        // Nomad: a pool without nodes has no separate position in the table that a reader could watch.
        keys.Add(
            pool == NodePool.All || !HasNodes()
                ? WatchKey.Whole(StateTable.Nodes)
                : WatchKey.Exact(StateTable.Nodes, pool, WatchSpace.Pool));
    }

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        if (state.NodePools.Find(new TextKey(pool)) is null)
        {
            return new ListResult(0, ListPage.Empty);
        }

        var version = mode.ApiVersion;
        if (!request.FilterIn(version, aborted).Succeeded(out var filter, out var error))
        {
            return error;
        }

        var page = new Paginator<UuidKey, Node>(request.Options, static node => node.ID, filter, NodeElements.For(request.Fields, version));
        foreach (var leaf in state.Nodes.Rows.Leaves())
        {
            if (!Add(leaf, ref page))
            {
                break;
            }
        }

        return page.Error is { } failed ? failed : new ListResult(Math.Max(1, state.Nodes.Index), page.ToPage());
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;

    private bool HasNodes()
    {
        foreach (var node in store.Current.Nodes.Rows.Records())
        {
            if (node.NodePool == pool)
            {
                return true;
            }
        }

        return false;
    }

    private bool Add(TreeLeaf<UuidKey, Row<Node>> leaf, ref Paginator<UuidKey, Node> page)
    {
        if (pool == NodePool.All)
        {
            return page.Add(leaf, 0, leaf.Count);
        }

        for (var at = 0; at < leaf.Count; at++)
        {
            if (leaf.Rows[at].Record.NodePool == pool && !page.Add(leaf, at))
            {
                return false;
            }
        }

        return true;
    }
}
