using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>Lists node pools by name, in ascending or descending order. Nomad: the index is the index of the table, at least 1.</summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodePoolListQuery(StateStore store, NodePoolListRequest request, RowFilter<NodePool> filter, CurrentMode mode)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys)
    {
        var watched = request.Prefix.Length == 0 ? "" : NameBranch.WatchedPart(store.Current.NodePools.Rows, request.Prefix);
        keys.Add(watched.Length == 0 ? WatchKey.Whole(StateTable.NodePools) : WatchKey.Prefix(StateTable.NodePools, watched));
    }

    public Outcome<ListResult> Run()
    {
        var pools = store.Current.NodePools;
        var page = new Paginator<TextKey, NodePool>(request.Options, static pool => pool.Name, filter, OlderPoolElements.For(mode));
        if (request.Options.Reverse)
        {
            AddDescending(pools.Rows, ref page);
        }
        else
        {
            AddAscending(pools.Rows, ref page);
        }

        return page.Error is { } error ? error : new ListResult(Math.Max(1, pools.Index), page.ToPage());
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;

    private void AddAscending(SortedTree<TextKey, Row<NodePool>> rows, ref Paginator<TextKey, NodePool> page)
    {
        foreach (var entry in rows.LowerBound(new TextKey(request.Prefix)).Ascending())
        {
            if (!IsWanted(entry.Key) || !page.Add(entry.Leaf, entry.Index))
            {
                break;
            }
        }
    }

    // There are few pools, so those after the prefix are skipped one by one.
    private void AddDescending(SortedTree<TextKey, Row<NodePool>> rows, ref Paginator<TextKey, NodePool> page)
    {
        foreach (var entry in rows.Last().Descending())
        {
            if (IsWanted(entry.Key) && !page.Add(entry.Leaf, entry.Index))
            {
                return;
            }
        }
    }

    private bool IsWanted(TextKey key) => key.Text.StartsWith(request.Prefix, StringComparison.Ordinal);
}

/// <summary>A request for a list of node pools.</summary>
/// <param name="Prefix">The beginning of the names.</param>
/// <param name="Filter">The filter expression as the client sent it.</param>
/// <param name="Options">The page.</param>
internal sealed record NodePoolListRequest(string Prefix, string Filter, ListOptions Options)
{
    /// <summary>Gets the permissions of the caller. The list contains only pools that the caller may read.</summary>
    public Permissions Permissions { get; init; } = Permissions.Management;
}

/// <summary>Writes node pools as an older version does.</summary>
internal sealed class OlderPoolElements(ApiVersion version) : IElementWriter<NodePool>
{
    /// <summary>Gets the writer, or null if the stored JSON is that of the cluster's version.</summary>
    public static OlderPoolElements? For(CurrentMode mode) =>
        mode.ApiVersion is not ApiVersion.Default and var version ? new(version) : null;

    public ReadOnlyMemory<byte> Write(NodePool record) => WireBytes.In(version, record.In(version));
}
