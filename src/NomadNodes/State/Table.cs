namespace NomadNodes.State;

/// <summary>
/// A table of a snapshot, with its rows in key order and the index of its last change. <see cref="TableSchema{TKey, T}"/> creates tables.
/// </summary>
internal sealed record Table<TKey, T>(SortedTree<TKey, Row<T>> Rows, ulong Index) : ITable
    where TKey : struct, IComparable<TKey>
    where T : class
{
    /// <summary>Gets the secondary indexes that the schema declares.</summary>
    public IReadOnlyList<IIndexedRows<TKey, T>> SecondaryIndexes { get; init; } = [];

    public int Count => Rows.Count;

    public Row<T>? Find(TKey key) => Rows.Find(key);

    public IIndexedRows<TKey, T> IndexedRows(ISecondaryIndex<TKey, T> secondary)
    {
        foreach (var rows in SecondaryIndexes)
        {
            if (ReferenceEquals(rows.Definition, secondary))
            {
                return rows;
            }
        }

        throw new ArgumentException("The table's schema does not declare this index.", nameof(secondary));
    }
}

/// <summary>A table, whatever its records are.</summary>
internal interface ITable
{
    int Count { get; }

    /// <summary>Gets the index of the table's last change.</summary>
    ulong Index { get; }
}

/// <summary>The tables of the state. Each has a separate index.</summary>
internal enum StateTable : byte
{
    Nodes,
    NodePools,
    Jobs,
    JobSummaries,
    Allocs,
    Evals,
    Deployments,
    Namespaces,
    AclPolicies,
    AclTokens,
    AclRoles,
    AclAuthMethods,
    AclBindingRules,
    AclOneTimeTokens,
    SchedulerConfig,
    AutopilotConfig,
    Variables,
    JobHistories,
    ScalingPolicies,
    ScalingEvents,
    Services,
    JobSubmissions,
}

/// <summary>
/// A stored version of a record with its JSON bytes, which are created when they are read. The record itself must not cache them, because a
/// copy created by `with` would contain outdated bytes.
/// </summary>
internal sealed class Row<T>(T record, Func<T, byte[]> writeElement, Func<T, byte[]> writeFull) : ITreeRow, IStoredObject
    where T : class
{
    internal const int ReadsBeforeCaching = 3;

    // One for the list of the table, and one for that of a secondary index.
    internal const int ElementReadsBeforeCaching = 2;

    private byte[]? _element;
    private byte[]? _full;
    private byte[]? _converted;
    private byte _elementReads;
    private byte _reads;

    public T Record { get; } = record;

    /// <summary>
    /// Gets the list element. Leaves keep a copy, so a row keeps it only if it is needed again and again, as when its neighbors change.
    /// </summary>
    public ReadOnlyMemory<byte> Element =>
        _element ?? (++_elementReads > ElementReadsBeforeCaching ? _element = writeElement(Record) : writeElement(Record));

    /// <summary>
    /// Gets the response of the endpoint for this object. It is larger than the record, and a watcher reads each version only once, so only
    /// rows that are read often keep it. Two readers can create it at the same time with the same content.
    /// </summary>
    public ReadOnlyMemory<byte> Full => _full ?? (++_reads > ReadsBeforeCaching ? CachedFull : writeFull(Record));

    /// <summary>Gets the same and always keeps it, for results that blocked readers hold. Each would otherwise hold a copy.</summary>
    public ReadOnlyMemory<byte> CachedFull => _full ??= writeFull(Record);

    // Only the length is kept, because many versions are never listed.
    public int Weight { get; } = writeElement(record).Length;

    public ReadOnlyMemory<byte> FullConvertedBy(Converter<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> convert)
    {
        if (_converted is { } cached)
        {
            return cached;
        }

        var converted = convert(writeFull(Record));
        if (++_reads > ReadsBeforeCaching)
        {
            _converted = converted.ToArray();
        }

        return converted;
    }
}
