using System.Collections.Concurrent;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Lists nodes by ID. Nomad: with a prefix, only nodes with that prefix wake the reader, but the index is the index of the table.
/// </summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodeListQuery(
    StateStore store, NodeListRequest request, UuidPrefix prefix, RowFilter<Node> filter, CurrentMode mode)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys)
    {
        Span<byte> bytes = stackalloc byte[UuidKey.ByteCount];
        prefix.First.CopyTo(bytes);
        var watched = prefix.Length == 0 ? 0 : RadixBranch.WatchedLength(store.Current.Nodes.Rows, bytes[..prefix.Length]);
        keys.Add(
            watched == 0 ? WatchKey.Whole(StateTable.Nodes) : WatchKey.Prefix(StateTable.Nodes, prefix.First.ToHex()[..(2 * watched)]));
    }

    public Outcome<ListResult> Run()
    {
        var nodes = store.Current.Nodes;
        if (prefix.MatchesNothing)
        {
            return new ListResult(nodes.Index, ListPage.Empty);
        }

        var elements = NodeElements.For(request.Fields, mode.ApiVersion);
        return IsWholeTable && elements is null ? new ListResult(nodes.Index, WholeList.Of(nodes.Rows)) : Page(nodes, elements);
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;

    private bool IsWholeTable => prefix.Length == 0 && filter.IsNone && request.Options.IsWhole;

    private Outcome<ListResult> Page(Table<UuidKey, Node> nodes, NodeElements? elements)
    {
        var page = new Paginator<UuidKey, Node>(request.Options, static node => node.ID, filter, elements);
        for (var at = nodes.Rows.LowerBound(Start()); at.IsValid; at.MoveToNextLeaf())
        {
            var end = EndOfPrefix(at.Leaf, at.Index);
            if (!page.Add(at.Leaf, at.Index, end) || end < at.Leaf.Count)
            {
                break;
            }
        }

        return page.Error is { } error ? error : new ListResult(nodes.Index, page.ToPage());
    }

    // The keys with the prefix are adjacent. If the last key of a leaf has the prefix, the other keys need no check.
    private int EndOfPrefix(TreeLeaf<UuidKey, Row<Node>> leaf, int start)
    {
        if (prefix.Matches(leaf.Keys[^1]))
        {
            return leaf.Count;
        }

        var end = start;
        while (prefix.Matches(leaf.Keys[end]))
        {
            end++;
        }

        return end;
    }

    // A token in the canonical form leads directly to its position, because the text order of IDs is the key order. Other tokens are
    // compared with each ID.
    private UuidKey Start()
    {
        var token = request.Options.NextToken;
        var seeks = !request.Options.Reverse && UuidKey.IsLowerCanonical(token);
        return seeks && UuidKey.Of(token) is var key && key > prefix.First ? key : prefix.First;
    }
}

/// <summary>A request for a list of nodes.</summary>
internal sealed record NodeListRequest(string Prefix, string Filter, NodeListFields Fields, ListOptions Options)
{
    public Outcome<RowFilter<Node>> FilterIn(ApiVersion version, CancellationToken aborted) =>
        RowFilter<Node>.Create(Filter, version, NodeFilterType.In, OlderRecords.In, aborted);
}

/// <summary>Writes the stubs of nodes, with members that are included only on request, or as an older version does.</summary>
internal sealed class NodeElements : IElementWriter<Node>
{
    private static readonly NodeElements Resources = new(NodeListFields.Resources, ApiVersion.Default);
    private static readonly NodeElements OS = new(NodeListFields.OS, ApiVersion.Default);
    private static readonly NodeElements Both = new(NodeListFields.Resources | NodeListFields.OS, ApiVersion.Default);

    private readonly NodeListFields _fields;
    private readonly ApiVersion _version;

    private NodeElements(NodeListFields fields, ApiVersion version) => (_fields, _version) = (fields, version);

    public bool IsCached => true;

    /// <summary>Gets the writer for the members, or null if the stored elements have them all.</summary>
    public static NodeElements? For(NodeListFields fields, ApiVersion version) => fields switch
    {
        _ when version is not ApiVersion.Default => Older.Of(fields, version),
        NodeListFields.None => null,
        NodeListFields.Resources => Resources,
        NodeListFields.OS => OS,
        _ => Both,
    };

    public ReadOnlyMemory<byte> Write(Node record) =>
        WireBytes.In(_version, (Node: record.In(_version), _fields), static (w, one) => NodeStub.Write(w, one.Node, one._fields));

    // Leaves keep elements by their writer, so each version has its own.
    private static class Older
    {
        private static readonly ConcurrentDictionary<(NodeListFields Fields, ApiVersion Version), NodeElements> Writers = new();

        public static NodeElements Of(NodeListFields fields, ApiVersion version) =>
            Writers.GetOrAdd((fields, version), static key => new(key.Fields, key.Version));
    }
}
