using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>Describes the records of a table.</summary>
internal sealed class TableSchema<TKey, T> : ITableSchema
    where TKey : struct, IComparable<TKey>
    where T : class
{
    public required StateTable Table { get; init; }

    /// <summary>Gets the name of the table in storage.</summary>
    public required string StorageName { get; init; }

    public required Func<T, TKey> KeyOf { get; init; }

    /// <summary>
    /// Gets a function that returns the text of a key for watches and storage. The texts must have the same order as the keys.
    /// </summary>
    public required Func<TKey, string> KeyText { get; init; }

    public required Func<T, (ulong Create, ulong Modify)> IndexesOf { get; init; }

    /// <summary>Gets a function that writes the record as an element of its list.</summary>
    public required Func<T, byte[]> WriteElement { get; init; }

    /// <summary>Gets a function that writes the record as the response of its endpoint.</summary>
    public required Func<T, byte[]> WriteFull { get; init; }

    /// <summary>Gets the generated method that reads the stored form of the record.</summary>
    public required StoredRead<T> ReadStored { get; init; }

    /// <summary>Makes one object again of a job that many stored records have a copy of.</summary>
    public Func<SharedJobs, T, T>? Share { get; init; }

    /// <summary>
    /// Gets a function that returns the prefix to watch for a row that does not exist. If it is null, only the key is watched.
    /// </summary>
    public Func<SortedTree<TKey, Row<T>>, TKey, string>? BranchOf { get; init; }

    public IReadOnlyList<WatchedMember<T>> Watched { get; init; } = [];

    /// <summary>Gets the secondary indexes of the table.</summary>
    public IReadOnlyList<ISecondaryIndex<TKey, T>> SecondaryIndexes { get; init; } = [];

    public Table<TKey, T> Empty => TableOf(SortedTree<TKey, Row<T>>.Empty, 0);

    /// <summary>Creates a table from all its rows.</summary>
    public Table<TKey, T> TableOf(SortedTree<TKey, Row<T>> rows, ulong index) =>
        new(rows, index) { SecondaryIndexes = [.. SecondaryIndexes.Select(secondary => secondary.Of(rows))] };

    public Row<T> RowOf(T record) => new(record, WriteElement, WriteFull);

    /// <exception cref="JsonException">The document is damaged, or belongs to another key.</exception>
    /// <exception cref="FormatException">The record has no valid key.</exception>
    public KeyValuePair<TKey, Row<T>> Parse(StoredRow row, SharedJobs jobs, SharedValues values)
    {
        var record = StoredReader.Read(row.Document, ReadStored, values);
        if (Share is { } share)
        {
            record = share(jobs, record);
        }

        var key = KeyOf(record);
        return KeyText(key) == row.Key ? new(key, RowOf(record)) : throw new JsonException("It belongs to another key.");
    }

    /// <summary>Writes the whole record for storage, including its secrets.</summary>
    public RowChange ToRowChange(T record)
    {
        var (create, modify) = IndexesOf(record);
        var document = JsonSerializer.SerializeToUtf8Bytes(record, typeof(T), ModelJson.Default);
        return new(StorageName, new StoredRow(KeyText(KeyOf(record)), create, modify, document));
    }

    public RowChange ToRemoval(TKey key) => RowChange.Deletion(StorageName, KeyText(key));

    ITable ITableSchema.Empty => Empty;

    ITable ITableSchema.Load(SnapshotLoader loader) => loader.ToTable(this);

    ITableEditor ITableSchema.Edit(ITable table) => new TableEditor<TKey, T>(this, (Table<TKey, T>)table);

    IEnumerable<RowChange> ITableSchema.Replace(ITable old, ITable next)
    {
        var (before, after) = ((Table<TKey, T>)old, (Table<TKey, T>)next);
        foreach (var (key, _) in before.Rows)
        {
            if (after.Find(key) is null)
            {
                yield return ToRemoval(key);
            }
        }

        foreach (var record in after.Rows.Records())
        {
            yield return ToRowChange(record);
        }
    }
}

/// <summary>A table's schema for code that does the same with every table.</summary>
internal interface ITableSchema
{
    StateTable Table { get; }

    string StorageName { get; }

    ITable Empty { get; }

    /// <exception cref="StorageException">A row cannot be read.</exception>
    ITable Load(SnapshotLoader loader);

    ITableEditor Edit(ITable table);

    /// <summary>The removal of every row that only the old table has, and every row of the next one.</summary>
    IEnumerable<RowChange> Replace(ITable old, ITable next);
}
