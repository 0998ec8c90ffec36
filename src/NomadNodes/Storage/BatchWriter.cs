using System.Globalization;
using Microsoft.Data.Sqlite;

namespace NomadNodes.Storage;

/// <summary>
/// Writes batches with prepared statements. They need a quarter of the time of SaveChanges, which would also have to know which rows exist.
/// </summary>
internal sealed class BatchWriter(SqliteConnection connection) : IDisposable
{
    // Besides its document, a row adds the rest of its page to the log, and sometimes a page of the key index.
    private const int LogBytesPerRow = 2 * SqlitePragmas.PageSize;

    private readonly Dictionary<string, PreparedStatement> _upserts = [];
    private readonly Dictionary<string, PreparedStatement> _deletes = [];

    /// <summary>Writes a batch in the open transaction. Returns the estimated number of bytes that it adds to the log.</summary>
    internal long Write(StorageBatch batch)
    {
        long logBytes = LogBytesPerRow;
        foreach (var row in batch.Rows)
        {
            logBytes += LogBytesPerRow + row.Document.Length;
            if (row.Document.IsEmpty)
            {
                DeleteFrom(row.Table).Bind(1, row.Key).Run();
            }
            else
            {
                UpsertInto(row.Table, StateRow.Columns)
                    .Bind(1, row.Key).Bind(2, row.CreateIndex).Bind(3, row.ModifyIndex).Bind(4, row.Document.Span).Run();
            }
        }

        foreach (var (table, index) in batch.TableIndexes)
        {
            UpsertInto(TableIndexRow.Table, TableIndexRow.Columns).Bind(1, table).Bind(2, index).Run();
        }

        foreach (var (key, value) in batch.Meta)
        {
            WriteMeta(key, value);
        }

        WriteMeta(MetaKeys.RaftIndex, batch.RaftIndex.ToString(CultureInfo.InvariantCulture));
        return logBytes;
    }

    public void Dispose()
    {
        foreach (var statement in _upserts.Values.Concat(_deletes.Values))
        {
            statement.Dispose();
        }
    }

    private void WriteMeta(string key, string value) => UpsertInto(MetaRow.Table, MetaRow.Columns).Bind(1, key).Bind(2, value).Run();

    // The first column is the key.
    private PreparedStatement UpsertInto(string table, string[] columns) =>
        _upserts.GetValueOrDefault(table) ?? (_upserts[table] = new PreparedStatement(
            connection,
            $"INSERT INTO \"{table}\" ({string.Join(", ", columns.Select(column => $"\"{column}\""))}) "
            + $"VALUES ({string.Join(", ", columns.Select(_ => "?"))}) "
            + $"ON CONFLICT (\"{columns[0]}\") DO UPDATE SET "
            + string.Join(", ", columns.Skip(1).Select(column => $"\"{column}\" = excluded.\"{column}\""))));

    private PreparedStatement DeleteFrom(string table) =>
        _deletes.GetValueOrDefault(table)
        ?? (_deletes[table] = new PreparedStatement(connection, $"DELETE FROM \"{table}\" WHERE \"{nameof(StateRow.Key)}\" = ?"));
}
