using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Lists rows of one or all namespaces in the order of their creation or, with a prefix, by ID. The order can be reversed.
/// </summary>
/// <param name="list">The table to list.</param>
/// <param name="request">The parameters of the list.</param>
/// <param name="prefix">The parsed prefix of the request.</param>
/// <param name="filter">The parsed filter of the request.</param>
/// <param name="store">Selects the rows to which the filter is applied, or null for all rows.</param>
/// <param name="elements">Writes the elements, or null to use the stored ones.</param>
internal sealed class CreationListQuery<T>(
    StateStore store,
    CreationList<T> list,
    CreationListRequest request,
    UuidPrefix prefix,
    RowFilter<T> filter,
    Func<T, bool>? isWanted,
    IElementWriter<T>? elements)
    : IBlockingQuery<Outcome<ListResult>>
    where T : class
{
    private const string AllNamespaces = "*";

    private readonly bool _hasPrefix = request.Prefix.Length > 0;
    private readonly CreationToken _token = new(request.Options.NextToken);

    public void Watch(ref WatchSet keys)
    {
        Span<byte> bytes = stackalloc byte[UuidKey.ByteCount];
        prefix.First.CopyTo(bytes);
        var watched = prefix.Length == 0 ? 0 : RadixBranch.WatchedLength(list.TableOf(store.Current).Rows, bytes[..prefix.Length]);
        if (!_hasPrefix && request.Namespace != AllNamespaces)
        {
            // Nomad: only writes to the namespace wake the reader of a list of one namespace.
            keys.Add(WatchKey.Prefix(list.Table, new JobKey(request.Namespace, "").ToString(), WatchSpace.Job));
            return;
        }

        keys.Add(watched == 0 ? WatchKey.Whole(list.Table) : WatchKey.Prefix(list.Table, prefix.First.ToHex()[..(2 * watched)]));
    }

    public Outcome<ListResult> Run()
    {
        var table = list.TableOf(store.Current);
        return _hasPrefix ? PageById(table) : PageByCreation(table);
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var page, out _) ? page.Index : ulong.MaxValue;

    private Outcome<ListResult> PageById(Table<UuidKey, T> table)
    {
        var page = new Paginator<UuidKey, T>(request.Options, list.IdOf, filter, elements);
        var down = request.Options.Reverse;
        var start = down ? table.Rows.UpperBound(prefix.Last) : table.Rows.LowerBound(prefix.First);
        foreach (var entry in start.Enumerate(isDescending: down))
        {
            if (!prefix.Matches(entry.Key))
            {
                break;
            }

            if (IsListed(entry.Row.Record) && !page.Add(entry.Leaf, entry.Index))
            {
                break;
            }
        }

        return page.Error is { } error ? error : new ListResult(table.Index, page.ToPage());
    }

    private Outcome<ListResult> PageByCreation(Table<UuidKey, T> table)
    {
        var page = new Paginator<SecondaryKey<ulong, UuidKey>, T>(request.Options, TokenOf, filter, elements, CompareToToken);
        var down = request.Options.Reverse;
        foreach (var entry in Start(list.Order.Rows(table)).Enumerate(isDescending: down))
        {
            if (IsListed(entry.Row.Record) && !page.Add(entry.Leaf, entry.Index))
            {
                break;
            }
        }

        return page.Error is { } error ? error : new ListResult(table.Index, page.ToPage());
    }

    // Rows before the index of the token would be skipped, so the scan begins at this index.
    private TreeCursor<SecondaryKey<ulong, UuidKey>, Row<T>> Start(SortedTree<SecondaryKey<ulong, UuidKey>, Row<T>> rows)
    {
        if (request.Options.Reverse)
        {
            return _token.Index is { } last ? rows.UpperBound(new(last, UuidKey.Max)) : rows.Last();
        }

        return _token.Index is { } first ? rows.LowerBound(new(first, default)) : rows.First();
    }

    private bool IsListed(T record) =>
        (request.Namespace == AllNamespaces || list.NamespaceOf(record) == request.Namespace) && isWanted?.Invoke(record) is not false;

    private string TokenOf(T record) => CreationToken.Of(list.CreateIndexOf(record), list.IdOf(record));

    private int CompareToToken(T record) => _token.Compare(list.CreateIndexOf(record), list.IdOf(record));
}

/// <summary>
/// The page token of lists in the order of creation. Nomad: it has the form <c>CreateIndex.ID</c>. The indexes are compared as numbers. If
/// the token does not begin with a number, the whole text is compared.
/// </summary>
internal readonly struct CreationToken
{
    private readonly string _text;
    private readonly string _id;

    public CreationToken(string text)
    {
        _text = text;
        var dot = text.IndexOf('.', StringComparison.Ordinal);
        _id = dot < 0 ? "" : text[(dot + 1)..];
        if (dot > 0 && ulong.TryParse(text.AsSpan(0, dot), NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            Index = index;
        }
    }

    /// <summary>Gets the index, or null if the text does not begin with a number.</summary>
    public ulong? Index { get; }

    public static string Of(ulong index, string id) => string.Create(CultureInfo.InvariantCulture, $"{index}.{id}");

    /// <summary>Returns a negative number if the row comes before the token.</summary>
    public int Compare(ulong index, string id)
    {
        if (Index is not { } asked)
        {
            return string.CompareOrdinal(Of(index, id), _text);
        }

        var order = index.CompareTo(asked);
        return order != 0 ? order : string.CompareOrdinal(id, _id);
    }
}
