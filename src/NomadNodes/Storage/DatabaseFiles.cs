using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Microsoft.Win32.SafeHandles;
using NomadNodes.Settings;

namespace NomadNodes.Storage;

/// <summary>
/// Creates the database of a new directory. It gets its name when it is complete, so an empty file of this name is always damage.
/// </summary>
internal static class NewDatabase
{
    private const string Suffix = ".new";

    public static void CreateIfMissing(string file, Durability synchronous)
    {
        if (File.Exists(file))
        {
            // Servers of earlier versions could end with an empty file and everything in the log.
            if (new FileInfo(file).Length == 0 && !WriteAheadLog.HasContent(file))
            {
                throw StorageFailures.Damaged(file, "it is empty");
            }

            return;
        }

        // SQLite would write the log of another database into the new one.
        if (WriteAheadLog.HasContent(file))
        {
            throw StorageFailures.LogWithoutDatabase(file);
        }

        var draft = file + Suffix;
        foreach (var rest in (string[])[draft, WriteAheadLog.Of(draft), WriteAheadLog.IndexOf(draft)])
        {
            File.Delete(rest);
        }

        // SQLite gives the log and its index the permissions of the database.
        OwnerOnly.OpenFile(draft, FileMode.CreateNew, FileShare.None).Dispose();

        // Closing the only connection moves the log into the file.
        using (var connection = SqlitePragmas.Connect(draft, synchronous))
        {
            using var context = new StateContext(connection);
            new SchemaUpgrade(context, connection, file).Run();
        }

        File.Move(draft, file);
    }
}

/// <summary>The write-ahead log beside a database, which has its newest writes while a server runs and after it was killed.</summary>
internal static class WriteAheadLog
{
    public static string Of(string file) => file + "-wal";

    /// <summary>The index of the log. SQLite creates it from the log if it is missing.</summary>
    public static string IndexOf(string file) => file + "-shm";

    public static bool HasContent(string file) => new FileInfo(Of(file)) is { Exists: true, Length: > 0 };
}

/// <summary>
/// Marks a database with writes in its log, so that a copy without the log can be recognized. SQLite stores the mark (<c>user_version</c>)
/// in the file's header and does not use it.
/// </summary>
internal sealed partial class LogMark(SqliteConnection connection)
{
    private const string InUse = "1";

    private bool _isSet = connection.Read("PRAGMA user_version") == InUse;

    /// <param name="file">The database.</param>
    /// <param name="hadLog">Whether the write-ahead log existed before anything opened the database.</param>
    /// <param name="log">Gets the warning.</param>
    public void Check(string file, bool hadLog, ILogger log)
    {
        if (_isSet && !hadLog)
        {
            LogMissingLog(log, file, WriteAheadLog.Of(file));
        }
    }

    /// <summary>Sets the mark, in the file itself.</summary>
    public void Set()
    {
        if (!_isSet)
        {
            connection.Run($"PRAGMA user_version = {InUse}; PRAGMA wal_checkpoint(TRUNCATE);");
            _isSet = true;
        }
    }

    /// <summary>Removes the mark. The checkpoint at the end moves this into the file, after all writes.</summary>
    public void Clear()
    {
        try
        {
            if (_isSet)
            {
                connection.Run("PRAGMA user_version = 0;");
                _isSet = false;
            }
        }
        catch (SqliteException)
        {
            // The mark stays, as after a kill.
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{File} was not closed by the server that used it, and its log {Log} is missing. Without it, the newest writes are lost. "
            + "Copy all files of the data directory")]
    private static partial void LogMissingLog(ILogger logger, string file, string log);
}

/// <summary>
/// Notices that a file of the data directory was deleted, moved or replaced while it is open. Writes to it would succeed, and be lost.
/// Elsewhere than on Linux, it sees only that a file is missing; Windows does not allow that for open files.
/// </summary>
internal sealed class FileWatch : IDisposable
{
    private readonly string _path;
    private readonly SafeFileHandle? _handle;
    private readonly string? _place;

    /// <param name="path">An existing file. Closing it can release SQLite's locks, so the watch must end after all connections.</param>
    public FileWatch(string path)
    {
        _path = path;
        // .NET calls flock for each file that it opens. On macOS, that lock would conflict with those of SQLite.
        if (OperatingSystem.IsLinux())
        {
            _handle = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            _place = PlaceOf(_handle);
        }
    }

    /// <summary>Gets whether the file has left its place.</summary>
    public bool IsMissing => _handle is null || _place is null ? !File.Exists(_path) : PlaceOf(_handle) != _place;

    public void Dispose() => _handle?.Dispose();

    /// <summary>Linux names the present path of an open file, and appends a note to that of a deleted one.</summary>
    private static string? PlaceOf(SafeFileHandle handle) => new FileInfo($"/proc/self/fd/{handle.DangerousGetHandle()}").LinkTarget;
}
