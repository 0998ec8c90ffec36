namespace NomadNodes.Storage;

/// <summary>
/// Saves the state, so that it survives the process. Only one thread may use it at a time, which is the writer's thread after the first
/// call of <see cref="Load"/>.
/// </summary>
internal interface IStateStorage : IDisposable
{
    /// <summary>Gets whether the storage does not save anything. Rows are then not serialized.</summary>
    bool KeepsNothing => false;

    /// <summary>Loads the state.</summary>
    /// <param name="parse">
    /// Returns the record of a row, or null if it cannot. It is called on all cores, with the name of the table, and the document is only
    /// valid during the call. Without it, the rows have their documents.
    /// </param>
    /// <exception cref="StorageException">The stored data cannot be read.</exception>
    StoredState Load(Func<string, StoredRow, object?>? parse = null);

    /// <summary>
    /// One transaction. Once it returns the batch is as durable as the storage was asked to be; when it throws, nothing of the batch is
    /// stored and the next batch is welcome, unless the exception says that the result is unknown: then no batch is stored until a restart.
    /// </summary>
    /// <exception cref="StorageException">The batch could not be saved. The message contains the reason and a solution.</exception>
    void Save(StorageBatch batch);

    /// <summary>Makes a durable write that does not change the state, to find out whether batches can be saved.</summary>
    /// <exception cref="StorageException">The write failed.</exception>
    void VerifyWritable()
    {
    }
}

/// <summary>A storage that does not save anything, for servers without a data directory.</summary>
internal sealed class MemoryStorage : IStateStorage
{
    public bool KeepsNothing => true;

    public StoredState Load(Func<string, StoredRow, object?>? parse = null) => StoredState.Empty;

    public void Save(StorageBatch batch)
    {
    }

    public void Dispose()
    {
    }
}

/// <summary>
/// The combined changes of one or more writes. Each row, table index and meta key occurs only once. The Raft index is that of the latest
/// write. <see cref="MetaKeys"/> lists the meta keys that the caller must not set.
/// </summary>
internal sealed record StorageBatch(
    ulong RaftIndex,
    IEnumerable<RowChange> Rows,
    IReadOnlyList<TableIndex> TableIndexes,
    IReadOnlyDictionary<string, string> Meta);

/// <summary>
/// The latest version of a row in one of the <see cref="StateTables"/>. The document is the record as UTF-8 JSON. An empty document deletes
/// the row.
/// </summary>
internal readonly record struct RowChange(
    string Table,
    string Key,
    ulong CreateIndex,
    ulong ModifyIndex,
    ReadOnlyMemory<byte> Document);

/// <summary>
/// The stored data. It has an entry for each of <see cref="StateTables.All"/>, with the rows ordered by the UTF-8 bytes of their keys. A
/// Raft index of 0 means that nothing was saved yet.
/// </summary>
internal sealed record StoredState(
    ulong RaftIndex,
    IReadOnlyDictionary<string, IReadOnlyList<StoredRow>> Tables,
    IReadOnlyList<TableIndex> TableIndexes,
    IReadOnlyDictionary<string, string> Meta)
{
    /// <summary>Gets the path of the file for error messages.</summary>
    internal string Source { get; init; } = "";

    internal static StoredState Empty { get; } = new(
        0,
        StateTables.All.ToDictionary(table => table, IReadOnlyList<StoredRow> (_) => []),
        [],
        new Dictionary<string, string>());
}

/// <summary>A stored row with its document as UTF-8 JSON, or with what the caller has made of the document.</summary>
internal readonly record struct StoredRow(
    string Key, ulong CreateIndex, ulong ModifyIndex, ReadOnlyMemory<byte> Document, object? Record = null);
