using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Storage;

/// <summary>
/// Moves the write-ahead log to the database. It uses a separate connection and thread, so that the writer does not wait.
/// </summary>
internal sealed partial class Checkpointer : IDisposable
{
    // If the thread falls behind by this many thresholds, the writer waits for it.
    private const int WriterWaitsAt = 4;

    private readonly SqliteConnection _connection;
    private readonly long _threshold;
    private readonly bool _movesInBackground;
    private readonly ILogger _log;
    private readonly AutoResetEvent _wanted = new(false);
    private readonly Thread _thread;
    private readonly Lock _moving = new();
    private volatile bool _stopping;
    private volatile bool _isMostlyMoved;
    private long _length;

    /// <param name="movesInBackground">Whether the writer can continue during a checkpoint. If not, it moves the log itself.</param>
    internal Checkpointer(SqliteConnection connection, long threshold, bool movesInBackground, ILogger log)
    {
        _connection = connection;
        _threshold = threshold;
        _movesInBackground = movesInBackground;
        _log = log;
        _thread = new Thread(Loop) { IsBackground = true, Name = "storage checkpoints" };
        _thread.Start();
    }

    /// <summary>Adds to the estimated length of the log. The writer calls it after each transaction.</summary>
    internal void Added(long bytes)
    {
        if (_movesInBackground && _length < _threshold && _length + bytes >= _threshold)
        {
            _isMostlyMoved = false;
            _wanted.Set();
        }

        _length += bytes;
    }

    /// <summary>
    /// Moves the writes that arrived during the checkpoint. The writer calls it before each transaction. SQLite overwrites the log from
    /// its beginning only if all of it was moved, and a file that does not grow syncs in little more than half the time.
    /// </summary>
    internal void CompleteMove()
    {
        if (_length >= (_isMostlyMoved || !_movesInBackground ? _threshold : WriterWaitsAt * _threshold))
        {
            Checkpoint(CheckpointMode.Passive);
            _length = 0;
        }
    }

    /// <summary>Empties the log, so that only one file remains after the server has stopped.</summary>
    public void Dispose()
    {
        _stopping = true;
        _wanted.Set();
        _thread.Join();
        Checkpoint(CheckpointMode.Truncate);
        _connection.Dispose();
        _wanted.Dispose();
    }

    private void Loop()
    {
        while (true)
        {
            _wanted.WaitOne();
            if (_stopping)
            {
                return;
            }

            Checkpoint(CheckpointMode.Passive);
            _isMostlyMoved = true;
        }
    }

    // An error or a reader only makes the log longer, and its content is safe. The next batches cause another attempt.
    private void Checkpoint(CheckpointMode mode)
    {
        try
        {
            lock (_moving)
            {
                if (!_connection.Checkpoint(mode) && mode == CheckpointMode.Truncate)
                {
                    LogLeftInLog(_connection.DataSource, WriteAheadLog.Of(_connection.DataSource));
                }
            }
        }
        catch (SqliteException e)
        {
            LogFailed(StorageFailures.Sqlite(_connection.DataSource, e).Message, e);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The write-ahead log could not be moved into the database: {Reason}")]
    private partial void LogFailed(string reason, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Another program is reading {File}, so the newest writes stay in {Log}. Keep both files together")]
    private partial void LogLeftInLog(string file, string log);
}
