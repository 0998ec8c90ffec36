using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace NomadNodes.Storage;

/// <summary>
/// A statement without results, whose values are bound by position. A <see cref="SqliteCommand"/> would box them, look up their names and
/// create a reader for each row.
/// </summary>
internal sealed class PreparedStatement : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    internal PreparedStatement(SqliteConnection connection, string sql)
    {
        _database = connection.Handle!;
        Check(raw.sqlite3_prepare_v2(_database, sql, out _statement));
    }

    internal PreparedStatement Bind(int position, string text) => Check(raw.sqlite3_bind_text(_statement, position, text));

    internal PreparedStatement Bind(int position, ulong index) => Check(raw.sqlite3_bind_int64(_statement, position, (long)index));

    internal PreparedStatement Bind(int position, ReadOnlySpan<byte> bytes) => Check(raw.sqlite3_bind_blob(_statement, position, bytes));

    internal void Run()
    {
        try
        {
            Check(raw.sqlite3_step(_statement));
        }
        finally
        {
            raw.sqlite3_reset(_statement);
        }
    }

    public void Dispose() => _statement.Dispose();

    private PreparedStatement Check(int result)
    {
        SqliteException.ThrowExceptionForRC(result, _database);
        return this;
    }
}
