namespace NomadNodes.Storage;

/// <summary>
/// Saves the state, so that it survives the process. This type is not thread-safe. After <see cref="Load"/>, only the writer
/// uses it.
/// </summary>
internal interface IStateStorage : IDisposable
{
    /// <summary>Gets whether the storage does not save anything. Rows are then not serialized.</summary>
    bool KeepsNothing => false;

    /// <summary>Loads the state. The rows are read while they are enumerated, which must end before the next call.</summary>
    /// <exception cref="StorageException">The stored data cannot be read.</exception>
    StoredState Load();

    /// <summary>Prepares for writes, once the loaded state has proved to be valid. The first write does this otherwise.</summary>
    /// <exception cref="StorageException">The storage cannot be written.</exception>
    void Accept()
    {
    }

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

    public StoredState Load() => StoredState.Empty;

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

/// <summary>The latest version of a row in one of the <see cref="StateTables"/>, which need not exist yet.</summary>
internal readonly record struct RowChange(string Table, StoredRow Row)
{
    /// <summary>Gets whether the row is deleted. A record is never an empty document.</summary>
    public bool IsDeletion => Row.Document.Length == 0;

    public static RowChange Deletion(string table, string key) => new(table, new StoredRow(key, 0, 0, []));
}

/// <summary>
/// The stored data. It has an entry for each of <see cref="StateTables.All"/>, with the rows ordered by the UTF-8 bytes of their keys. A
/// Raft index of 0 means that nothing was saved yet.
/// </summary>
internal sealed record StoredState(
    ulong RaftIndex,
    IReadOnlyDictionary<string, IEnumerable<StoredRow>> Tables,
    IReadOnlyList<TableIndex> TableIndexes,
    IReadOnlyDictionary<string, string> Meta)
{
    /// <summary>Gets the path of the file for error messages.</summary>
    internal string Source { get; init; } = "";

    internal static StoredState Empty { get; } = new(
        0,
        StateTables.All.ToDictionary(table => table, IEnumerable<StoredRow> (_) => []),
        [],
        new Dictionary<string, string>());
}
