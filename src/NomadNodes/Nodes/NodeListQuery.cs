using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Lists nodes by ID. Nomad: with a prefix, only nodes with that prefix wake the reader, but the index is the index of the table.
/// </summary>
internal sealed class NodeListQuery(StateStore store, NodeListRequest request, UuidPrefix prefix, RowFilter<Node> filter)
    : IBlockingQuery<Outcome<ListResult>>
{
    private readonly NodeElements? _elements = NodeElements.For(request.Fields);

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

        return IsWholeTable ? new ListResult(nodes.Index, WholeList.Of(nodes.Rows)) : Page(nodes);
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;

    private bool IsWholeTable => prefix.Length == 0 && filter.IsNone && _elements is null && request.Options.IsWhole;

    private Outcome<ListResult> Page(Table<UuidKey, Node> nodes)
    {
        var page = new Paginator<UuidKey, Node>(request.Options, static node => node.ID, filter, _elements);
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
internal sealed record NodeListRequest(string Prefix, string Filter, NodeListFields Fields, ListOptions Options);

/// <summary>Writes the stubs of nodes, with members that are included only on request.</summary>
internal sealed class NodeElements : IElementWriter<Node>
{
    private static readonly NodeElements Resources = new(NodeListFields.Resources);
    private static readonly NodeElements OS = new(NodeListFields.OS);
    private static readonly NodeElements Both = new(NodeListFields.Resources | NodeListFields.OS);

    private readonly NodeListFields _fields;

    private NodeElements(NodeListFields fields) => _fields = fields;

    public bool IsCached => true;

    /// <summary>Gets the writer for the members, or null if the stored elements have them all.</summary>
    public static NodeElements? For(NodeListFields fields) => fields switch
    {
        NodeListFields.None => null,
        NodeListFields.Resources => Resources,
        NodeListFields.OS => OS,
        _ => Both,
    };

    public ReadOnlyMemory<byte> Write(Node record) =>
        WireBytes.Of((record, _fields), static (w, one) => NodeStub.Write(w, one.record, one._fields));
}
