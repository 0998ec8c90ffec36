using System.Globalization;
using Microsoft.Data.Sqlite;
using NomadNodes.Settings;
using SQLitePCL;

namespace NomadNodes.Storage;

internal static class SqlitePragmas
{
    internal const int PageSize = 4096;

    private const int BusyTimeoutMilliseconds = 5000;

    // The state is in memory, so reads do not use the cache. Writes are about as fast as with the default of 2 MB.
    private const int CacheKilobytes = 512;

    // If a page changes again after a transaction has written it to the log, SQLite rewrites the checksums of all later ones. Keeping 4 MB
    // of changed pages avoids that for some thousand rows. For SQLite, a multiple of 256 would mean no limit.
    private const int PagesBeforeSpilling = 1000;

    /// <summary>
    /// Opens a separate connection without pooling. If the database is locked, SQLite itself waits, which is faster than the loop of the
    /// driver.
    /// </summary>
    /// <param name="keepsLog">The first value of <see cref="KeepLogOnClose"/>.</param>
    internal static SqliteConnection Connect(string file, Durability synchronous, bool keepsLog = false)
    {
        SqliteLibrary.Load();
        var text = new SqliteConnectionStringBuilder
        {
            DataSource = file,
            Mode = SqliteOpenMode.ReadWriteCreate,
            Pooling = false,
            DefaultTimeout = 1,
        };
        var connection = new SqliteConnection(text.ConnectionString);
        try
        {
            connection.Open();
            connection.KeepLogOnClose(keepsLog);
            connection.Run($"PRAGMA busy_timeout = {BusyTimeoutMilliseconds}; PRAGMA synchronous = {(int)synchronous};");
            // On macOS, fsync leaves the data in the cache of the drive. Other systems ignore these settings.
            connection.Run("PRAGMA fullfsync = ON; PRAGMA checkpoint_fullfsync = ON;");
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>By default, the last connection that closes moves the write-ahead log into the database, and deletes it.</summary>
    internal static void KeepLogOnClose(this SqliteConnection connection, bool keepsLog)
    {
        var result = raw.sqlite3_db_config(connection.Handle, raw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, keepsLog ? 1 : 0, out _);
        SqliteException.ThrowExceptionForRC(result, connection.Handle);
    }

    /// <summary>Configures the connection of the writer: its cache, and the page size of a new file.</summary>
    internal static void PrepareWriter(this SqliteConnection connection, string file)
    {
        // SQLite opens a read-only file without an error, and even BEGIN IMMEDIATE succeeds.
        if (raw.sqlite3_db_readonly(connection.Handle, "main") == 1)
        {
            throw StorageFailures.ReadOnly(file, "it is read-only");
        }

        connection.Run(
            $"PRAGMA page_size = {PageSize}; PRAGMA cache_size = -{CacheKilobytes}; PRAGMA cache_spill = {PagesBeforeSpilling};");
    }

    /// <summary>Lets writes go to the write-ahead log. This changes the header of a file that a stop has left without one.</summary>
    internal static void EnterLogMode(this SqliteConnection connection, string file)
    {
        var mode = connection.SwitchJournal("WAL");
        if (mode != "wal")
        {
            throw StorageFailures.NoWriteAheadLog(file, mode);
        }

        // The first read creates the log.
        connection.Read("PRAGMA user_version");
    }

    /// <summary>
    /// Returns the new mode. With EXTRA, SQLite syncs the directory before it changes the header and after, so a power cut cannot leave a
    /// log beside a header which says that the file has none.
    /// </summary>
    internal static string SwitchJournal(this SqliteConnection connection, string mode)
    {
        var level = connection.Read("PRAGMA synchronous");
        connection.Run("PRAGMA synchronous = EXTRA");
        var result = connection.Read($"PRAGMA journal_mode = {mode}");
        connection.Run($"PRAGMA synchronous = {level}");
        return result;
    }

    /// <summary>Moves the write-ahead log into the database. Returns false if another connection holds a part back.</summary>
    internal static bool Checkpoint(this SqliteConnection connection, CheckpointMode mode)
    {
        using var command = connection.CreateCommand();
        command.CommandText = $"PRAGMA wal_checkpoint({mode})";
        using var row = command.ExecuteReader();
        row.Read();
        // SQLite reports this in the row, not as an error. Both numbers are -1 if the checkpoint could not begin.
        var (frames, moved) = (row.GetInt64(1), row.GetInt64(2));
        return frames >= 0 && moved == frames;
    }

    internal static void Run(this SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    internal static string Read(this SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return Convert.ToString(command.ExecuteScalar(), CultureInfo.InvariantCulture) ?? "";
    }

    /// <summary>Reads the first column of all rows.</summary>
    internal static List<string> ReadAll(this SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var values = new List<string>();
        while (reader.Read())
        {
            values.Add(reader.GetString(0));
        }

        return values;
    }
}

/// <summary>The modes of <c>PRAGMA wal_checkpoint</c>, by their names.</summary>
internal enum CheckpointMode
{
    /// <summary>Does not wait for other connections.</summary>
    Passive,

    /// <summary>Waits for other connections until the busy timeout, and empties the log.</summary>
    Truncate,
}
