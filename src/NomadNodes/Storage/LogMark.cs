using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Storage;

/// <summary>
/// Marks a database with writes in its log, so that a copy without the log can be recognized. SQLite stores the mark (<c>user_version</c>)
/// in the file's header and does not use it.
/// </summary>
internal sealed partial class LogMark(SqliteConnection connection, string file, ILogger log)
{
    private const string InUse = "1";

    private bool _isSet = connection.Read("PRAGMA user_version") == InUse;

    // A mark that was found at the start can be in the log alone.
    private bool _isInFile;
    private bool _isDelayLogged;

    /// <summary>Logs a warning if the log has lost writes.</summary>
    /// <param name="found">The state of the log before anything opened the database.</param>
    public void Check(LogState found)
    {
        if (found == LogState.Damaged)
        {
            LogDamagedLog(log, WriteAheadLog.Of(file), file);
        }
        else if (_isSet && found != LogState.Whole)
        {
            LogMissingLog(log, file, WriteAheadLog.Of(file), found == LogState.Empty ? "empty" : "missing");
        }
    }

    /// <summary>Sets the mark, in the file itself. If a reader prevents that, the next call tries again, so that no write waits.</summary>
    public void Set()
    {
        if (!_isSet)
        {
            connection.Run($"PRAGMA user_version = {InUse};");
            _isSet = true;
        }

        _isInFile = _isInFile || connection.Checkpoint(CheckpointMode.Passive);
        if (!_isInFile && !_isDelayLogged)
        {
            _isDelayLogged = true;
            LogDelayed(log, file, WriteAheadLog.Of(file));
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
                _isSet = _isInFile = false;
            }
        }
        catch (SqliteException)
        {
            // The mark stays, as after a kill.
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{File} was not closed by the server that used it, and its log {Log} is {State}. "
            + "Without it, the newest writes can be lost. Copy all files of the data directory")]
    private static partial void LogMissingLog(ILogger logger, string file, string log, string state);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The log {Log} is damaged, so the newest writes of {File} are lost. "
            + "To get them back, stop the server and restore a copy of the whole data directory")]
    private static partial void LogDamagedLog(ILogger logger, string log, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Another program is reading {File}. Writes are safe, but a copy without {Log} would lose them without a warning. "
            + "Close that program, and copy all files of the data directory")]
    private static partial void LogDelayed(ILogger logger, string file, string log);
}
