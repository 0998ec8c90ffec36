using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Lists the full allocations of all nodes whose ID begins with a text. Nomad: the order is by node, then allocations that have not ended
/// before the others, then by ID. The index is the highest index of the allocations. If there are none, it is the index of the table, at
/// least 1, and changes of neighbouring nodes wake the reader.
/// </summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodeAllocationsQuery(StateStore store, string idPrefix, ReadOptions options, CurrentMode mode)
    : IBlockingQuery<ListResult>
{
    private readonly UuidTextRange? _nodes = UuidTextRange.Of(idPrefix);

    public void Watch(ref WatchSet keys)
    {
        var rows = AllocIndexes.ByNode.Rows(store.Current.Allocs);
        var watched =
            _nodes is { } range && !(rows.LowerBound(new(range.First, default)) is { IsValid: true } at && at.Key.Group <= range.Last)
                ? NameBranch.WatchedPartOfMissing(rows, idPrefix)
                : idPrefix;
        keys.Add(WatchKey.Prefix(StateTable.Allocs, watched, WatchSpace.Node));
    }

    public ListResult Run()
    {
        var allocs = store.Current.Allocs;
        var pieces = new List<ReadOnlyMemory<byte>>();
        var index = 0UL;
        if (_nodes is { } range)
        {
            Collect(AllocIndexes.ByNode.Rows(allocs), range, pieces, ref index);
        }

        return index == 0 ? new(Math.Max(1, allocs.Index), ListPage.Empty) : new(index, new ListPage(pieces, null));
    }

    public ulong IndexOf(ListResult response) => response.Index;

    private void Collect(
        SortedTree<SecondaryKey<UuidKey, UuidKey>, Row<Allocation>> rows,
        UuidTextRange range,
        List<ReadOnlyMemory<byte>> pieces,
        ref ulong index)
    {
        var finished = new List<ReadOnlyMemory<byte>>();
        var version = mode.ApiVersion;
        UuidKey? node = null;
        foreach (var (key, row) in rows.LowerBound(new(range.First, default)).Ascending())
        {
            if (key.Group > range.Last)
            {
                break;
            }

            if (node != key.Group)
            {
                Move(finished, pieces);
            }

            node = key.Group;
            // Nomad: allocations that the caller may not see are left out, but they count for the index.
            if (options.Shows(row.Record.Namespace, NamespaceCapability.ReadJob))
            {
                var json = version is ApiVersion.Default ? row.CachedFull : WireBytes.In(version, row.Record);
                (row.Record.IsTerminal ? finished : pieces).Add(json);
            }

            index = Math.Max(index, row.Record.ModifyIndex);
        }

        Move(finished, pieces);
    }

    private static void Move(List<ReadOnlyMemory<byte>> from, List<ReadOnlyMemory<byte>> to)
    {
        to.AddRange(from);
        from.Clear();
    }
}
