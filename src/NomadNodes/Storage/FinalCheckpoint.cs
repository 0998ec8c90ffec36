using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Storage;

/// <summary>
/// Empties the write-ahead log when the storage is disposed, so that only one file remains. SQLite does that too when its last connection
/// closes, but does not report a failure.
/// </summary>
/// <param name="isInPlace">Gets whether both files are where they were opened. Others may have their names otherwise.</param>
internal sealed partial class FinalCheckpoint(SqliteConnection connection, ILogger log, Func<bool> isInPlace) : IDisposable
{
    // After an error or with a reader, the writes stay in the log, where they are safe.
    public void Dispose()
    {
        try
        {
            if (!connection.Checkpoint(CheckpointMode.Truncate))
            {
                LogLeftInLog(log, connection.DataSource, WriteAheadLog.Of(connection.DataSource));
            }
            else if (isInPlace())
            {
                // A later start can then tell that any log beside the file is foreign.
                connection.Run("PRAGMA busy_timeout = 0");
                connection.SwitchJournal("DELETE");
            }
        }
        catch (SqliteException e) when (e.SqliteErrorCode == SQLitePCL.raw.SQLITE_BUSY && !WriteAheadLog.HasContent(connection.DataSource))
        {
            // Another program has the file open, so it stays in the log mode.
        }
        catch (SqliteException e)
        {
            LogFailed(log, StorageFailures.Sqlite(connection.DataSource, e).Message, e);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The write-ahead log could not be moved into the database: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Another program is reading {File}, so the newest writes stay in {Log}. Keep both files together")]
    private static partial void LogLeftInLog(ILogger logger, string file, string log);
}
