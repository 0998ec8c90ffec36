using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;

namespace NomadNodes.Storage;

/// <summary>
/// Writes batches with prepared statements. They need a quarter of the time of SaveChanges, which would also have to know which rows exist.
/// </summary>
internal sealed class BatchWriter(SqliteConnection connection) : IDisposable
{
    // Besides its document, a row adds the rest of its page to the log, and sometimes a page of the key index.
    private const int LogBytesPerRow = 2 * SqlitePragmas.PageSize;

    private readonly Dictionary<string, UpsertStatement> _upserts = [];
    private readonly Dictionary<string, DeleteStatement> _deletes = [];
    private readonly UpsertStatement _tableIndex = new(connection, TableIndexRow.Table, TableIndexRow.Columns);
    private readonly UpsertStatement _meta = new(connection, MetaRow.Table, MetaRow.Columns);

    /// <summary>Writes a batch and returns the estimated number of bytes that it adds to the write-ahead log.</summary>
    internal long Write(StorageBatch batch, SqliteTransaction transaction)
    {
        long logBytes = LogBytesPerRow;
        foreach (var row in batch.Rows)
        {
            logBytes += LogBytesPerRow + row.Document.Length;
            if (row.Document.IsEmpty)
            {
                DeleteFrom(row.Table).Run(transaction, row.Key);
            }
            else
            {
                UpsertInto(row.Table).Run(transaction, row.Key, (long)row.CreateIndex, (long)row.ModifyIndex, ToArray(row.Document));
            }
        }

        foreach (var (table, index) in batch.TableIndexes)
        {
            _tableIndex.Run(transaction, table, (long)index);
        }

        foreach (var (key, value) in batch.Meta)
        {
            _meta.Run(transaction, key, value);
        }

        _meta.Run(transaction, MetaKeys.RaftIndex, batch.RaftIndex.ToString(CultureInfo.InvariantCulture));
        return logBytes;
    }

    public void Dispose()
    {
        foreach (var statement in _upserts.Values)
        {
            statement.Dispose();
        }

        foreach (var statement in _deletes.Values)
        {
            statement.Dispose();
        }

        _tableIndex.Dispose();
        _meta.Dispose();
    }

    private static byte[] ToArray(ReadOnlyMemory<byte> document)
        => MemoryMarshal.TryGetArray(document, out var segment) && segment.Array is { } whole && whole.Length == segment.Count
            ? whole
            : document.ToArray();

    private UpsertStatement UpsertInto(string table)
    {
        if (!_upserts.TryGetValue(table, out var statement))
        {
            statement = new UpsertStatement(connection, table, StateRow.Columns);
            _upserts.Add(table, statement);
        }

        return statement;
    }

    private DeleteStatement DeleteFrom(string table)
    {
        if (!_deletes.TryGetValue(table, out var statement))
        {
            statement = new DeleteStatement(connection, table);
            _deletes.Add(table, statement);
        }

        return statement;
    }
}

/// <summary>A prepared statement that deletes a row by its key.</summary>
internal sealed class DeleteStatement : IDisposable
{
    private readonly SqliteCommand _command;
    private readonly SqliteParameter _key = new("@key", null);

    internal DeleteStatement(SqliteConnection connection, string table)
    {
        _command = connection.CreateCommand();
        _command.Parameters.Add(_key);
        _command.CommandText = $"DELETE FROM \"{table}\" WHERE \"{nameof(StateRow.Key)}\" = @key";
    }

    internal void Run(SqliteTransaction transaction, string key)
    {
        _key.Value = key;
        _command.Transaction = transaction;
        _command.ExecuteNonQuery();
    }

    public void Dispose() => _command.Dispose();
}

/// <summary>A prepared statement that inserts a row or replaces the row with the same key.</summary>
internal sealed class UpsertStatement : IDisposable
{
    private readonly SqliteCommand _command;

    // The columns must have the same order as the values of Run, with the key first.
    internal UpsertStatement(SqliteConnection connection, string table, string[] columns)
    {
        _command = connection.CreateCommand();
        for (var i = 0; i < columns.Length; i++)
        {
            _command.Parameters.Add(new SqliteParameter($"@p{i}", null));
        }

        _command.CommandText =
            $"INSERT INTO \"{table}\" ({string.Join(", ", columns.Select(column => $"\"{column}\""))}) "
            + $"VALUES ({string.Join(", ", columns.Select((_, i) => $"@p{i}"))}) "
            + $"ON CONFLICT (\"{columns[0]}\") DO UPDATE SET "
            + $"{string.Join(", ", columns.Skip(1).Select(column => $"\"{column}\" = excluded.\"{column}\""))}";
    }

    internal void Run(SqliteTransaction transaction, params ReadOnlySpan<object> values)
    {
        for (var i = 0; i < values.Length; i++)
        {
            _command.Parameters[i].Value = values[i];
        }

        _command.Transaction = transaction;
        _command.ExecuteNonQuery();
    }

    public void Dispose() => _command.Dispose();
}
