using System.Buffers;
using System.Globalization;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace NomadNodes.Storage;

/// <summary>
/// Reads the whole state with a data reader. Compiling the first query of EF Core takes about 300 ms, which is longer than loading a small
/// state.
/// </summary>
/// <param name="connection">The database.</param>
/// <param name="parse">Parses rows (<see cref="IStateStorage.Load"/>), or null to return their documents.</param>
internal sealed class StateLoader(SqliteConnection connection, Func<string, StoredRow, object?>? parse)
{
    internal StoredState Load()
    {
        var meta = ReadMeta();
        meta.Remove(MetaKeys.SchemaVersion);
        return new StoredState(
            meta.Remove(MetaKeys.RaftIndex, out var index) ? ulong.Parse(index, CultureInfo.InvariantCulture) : 0,
            StateTables.All.ToDictionary(table => table, ReadRows),
            Read(
                $"SELECT \"Key\", \"Index\" FROM \"{TableIndexRow.Table}\"",
                row => new TableIndex(row.GetString(0), (ulong)row.GetInt64(1))),
            meta);
    }

    private Dictionary<string, string> ReadMeta()
    {
        var meta = new Dictionary<string, string>();
        foreach (var (key, value) in Read(
            $"SELECT \"Key\", \"Value\" FROM \"{MetaRow.Table}\"", row => (row.GetString(0), row.GetString(1))))
        {
            // SQLite does not compare a table with its index when it reads.
            if (!meta.TryAdd(key, value))
            {
                throw new SqliteException($"the table {MetaRow.Table} has two rows with the key '{key}'", raw.SQLITE_CORRUPT);
            }
        }

        return meta;
    }

    private IReadOnlyList<StoredRow> ReadRows(string table)
    {
        using var command = connection.CreateCommand();
        command.CommandText = $"SELECT \"Key\", \"CreateIndex\", \"ModifyIndex\", \"Document\" FROM \"{table}\" ORDER BY \"Key\"";
        using var reader = command.ExecuteReader();
        using var rows = new ParsedRows(table, parse);
        while (reader.Read())
        {
            rows.Add(reader.GetString(0), (ulong)reader.GetInt64(1), (ulong)reader.GetInt64(2), raw.sqlite3_column_blob(reader.Handle, 3));
        }

        return rows.ToList();
    }

    private List<T> Read<T>(string sql, Func<SqliteDataReader, T> read)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read())
        {
            rows.Add(read(reader));
        }

        return rows;
    }
}

/// <summary>
/// Parses the rows of a table in pieces, while the next ones are read. The memory of a piece is used again, because taking new memory from
/// the system for all documents would take as long as parsing them.
/// </summary>
internal sealed class ParsedRows(string table, Func<string, StoredRow, object?>? parse) : IDisposable
{
    private const int PieceSize = 256 * 1024;

    private readonly List<Task<StoredRow[]>> _pieces = [];
    private readonly SemaphoreSlim _free = new(Environment.ProcessorCount);
    private List<StoredRow> _rows = [];
    private byte[] _documents = [];
    private int _used;

    internal void Add(string key, ulong createIndex, ulong modifyIndex, ReadOnlySpan<byte> document)
    {
        if (document.Length > _documents.Length - _used)
        {
            EndPiece();
            _documents = ArrayPool<byte>.Shared.Rent(Math.Max(PieceSize, document.Length));
        }

        var copy = _documents.AsMemory(_used, document.Length);
        document.CopyTo(copy.Span);
        _used += document.Length;
        _rows.Add(new StoredRow(key, createIndex, modifyIndex, copy));
    }

    internal IReadOnlyList<StoredRow> ToList()
    {
        EndPiece();
        List<StoredRow> all = [];
        _pieces.ForEach(piece => all.AddRange(piece.GetAwaiter().GetResult()));
        return all;
    }

    public void Dispose()
    {
        Task.WaitAll(_pieces);
        _free.Dispose();
    }

    private void EndPiece()
    {
        var (rows, documents) = (_rows, _documents);
        (_rows, _documents, _used) = ([], [], 0);
        if (rows.Count == 0)
        {
            return;
        }

        if (_free.Wait(0))
        {
            _pieces.Add(Task.Run(() =>
            {
                try
                {
                    return Parse(rows, documents);
                }
                finally
                {
                    _free.Release();
                }
            }));
        }
        else
        {
            // All cores are busy. This one helps.
            _pieces.Add(Task.FromResult(Parse(rows, documents)));
        }
    }

    private StoredRow[] Parse(List<StoredRow> rows, byte[] documents)
    {
        var parsed = new StoredRow[rows.Count];
        for (var i = 0; i < parsed.Length; i++)
        {
            var row = rows[i];
            parsed[i] = parse?.Invoke(table, row) is { } record
                ? row with { Document = default, Record = record }
                : row with { Document = row.Document.ToArray() };
        }

        ArrayPool<byte>.Shared.Return(documents);
        return parsed;
    }
}
