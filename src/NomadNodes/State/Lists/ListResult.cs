namespace NomadNodes.State;

/// <summary>A list with the index of its data.</summary>
internal sealed record ListResult(ulong Index, ListPage Page);

/// <summary>
/// A list in the form of the response. It consists of slices of adjacent rows, which are joined with commas and surrounded by brackets.
/// </summary>
/// <param name="Pieces">The slices as UTF-8 JSON. Each one contains one or more elements with the commas between them.</param>
/// <param name="NextToken">The token of the next page, or null if there is none.</param>
internal sealed record ListPage(IReadOnlyList<ReadOnlyMemory<byte>> Pieces, string? NextToken)
{
    public static readonly ListPage Empty = new([], null);
}

/// <summary>Creates a list of a whole table from the stored bytes of its leaves.</summary>
internal static class WholeList
{
    public static ListPage Of<TKey, T>(SortedTree<TKey, Row<T>> rows)
        where TKey : struct, IComparable<TKey>
        where T : class => rows.WholeList ??= Create(rows);

    private static ListPage Create<TKey, T>(SortedTree<TKey, Row<T>> rows)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        var leaves = new List<LeafSlice>();
        foreach (var leaf in rows.Leaves())
        {
            leaves.Add(new(leaf.List(), 0, leaf.Count));
        }

        return new ListPage(new LeafPieces(leaves, areWholeLeaves: true), null);
    }
}

/// <summary>An object in the form of its endpoint.</summary>
/// <param name="Index">The ModifyIndex of the object or, if it does not exist, the index of the table.</param>
/// <param name="Json">The object as UTF-8 JSON, or null if it does not exist or is in <paramref name="Row"/>.</param>
/// <param name="Row">The row of the object. With it, a reader needs no memory for the JSON while it waits.</param>
internal readonly record struct RowResult(ulong Index, ReadOnlyMemory<byte>? Json, IStoredObject? Row = null)
{
    /// <summary>Gets the object as UTF-8 JSON, or null if it does not exist.</summary>
    public ReadOnlyMemory<byte>? Body => Row?.Full ?? Json;
}

/// <summary>An object that creates its response on demand.</summary>
internal interface IStoredObject
{
    ReadOnlyMemory<byte> Full { get; }

    /// <summary>Gets the response in a second form, which is kept in place of the first. All calls must use the same function.</summary>
    ReadOnlyMemory<byte> FullConvertedBy(Converter<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> convert);
}

/// <summary>Writes list elements that differ from the stored ones.</summary>
internal interface IElementWriter<in T>
{
    /// <summary>
    /// Gets whether leaves keep the elements of this writer. It must then be shared by all requests, and depend only on the record.
    /// </summary>
    bool IsCached => false;

    ReadOnlyMemory<byte> Write(T record);
}
