using System.Globalization;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Logging;
using NomadNodes.Settings;
using SQLitePCL;

namespace NomadNodes.Storage;

/// <summary>Saves the state in a SQLite file through <see cref="StateContext"/>, and guards the file.</summary>
internal sealed class SqliteStorage : IStateStorage
{
    internal const string DatabaseFile = "nomadnodes.db";

    // More than an ordinary write, so that the last free pages of a full disk are not enough.
    private const int TrialBytes = 256 << 10;

    private readonly Stack<IDisposable> _owned = new();
    private readonly string _file;
    private readonly StateContext _context;
    private readonly FileWatch _watch;
    private readonly ILogger _log;
    private readonly LogMark _mark;
    private readonly Action? _afterCommit;
    private StorageException? _unknown;
    private bool _isAccepted;

    // Not File.Exists: it reads the file's times. Linux then updates them at the next write, which slows down the sync.
    private FileWatch? _logWatch;

    private SqliteStorage(SqliteStorageOptions options, ILogger log)
    {
        _file = Path.GetFullPath(Path.Combine(options.Directory, DatabaseFile));
        _log = log;
        _afterCommit = options.AfterCommit;
        try
        {
            Own(DirectoryLock.Take(options.Directory));
            // SQLite would keep its log beside the target, which neither the lock nor the checks of the log cover.
            if (new FileInfo(_file).LinkTarget is { } target)
            {
                throw StorageFailures.IsLink(_file, target);
            }

            NewDatabase.CreateIfMissing(_file, options.Synchronous);
            if (WriteAheadLog.IsForeign(_file))
            {
                throw StorageFailures.ForeignLog(_file);
            }

            var logState = WriteAheadLog.Inspect(_file);
            _watch = Own(new FileWatch(_file));
            // A start that fails must leave the log of a killed server. Without it, the next start would warn of lost writes.
            Connection = Own(SqlitePragmas.Connect(_file, options.Synchronous, keepsLog: WriteAheadLog.HasContent(_file)));
            _mark = new LogMark(Connection, _file, log);
            _mark.Check(logState);
            if (logState != LogState.Whole)
            {
                CheckLength();
            }

            _context = Own(new StateContext(Connection));
            new SchemaUpgrade(_context, Connection, _file).Run();
        }
        catch (SqliteException e)
        {
            Dispose();
            throw StorageFailures.Sqlite(_file, e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Dispose();
            throw StorageFailures.CannotWrite(options.Directory, e);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    internal SqliteConnection Connection { get; }

    private bool IsLogMissing => _logWatch is { IsMissing: true };

    /// <summary>Opens the storage.</summary>
    /// <exception cref="StorageException">The directory or its file cannot be used. Nothing was changed.</exception>
    internal static SqliteStorage Open(SqliteStorageOptions options, ILogger log)
    {
        ProviderCheck.Run(options.Directory);
        SqliteLibrary.Require(options.Directory);
        return new(options, log);
    }

    public StoredState Load()
    {
        try
        {
            var state = _context.Load();
            return state with { Source = _file, Tables = state.Tables.ToDictionary(table => table.Key, table => Guard(table.Value)) };
        }
        catch (SqliteException e)
        {
            throw StorageFailures.Sqlite(_file, e);
        }
    }

    public void Accept()
    {
        try
        {
            Connection.EnterLogMode(_file);
            _logWatch = Own(new FileWatch(WriteAheadLog.Of(_file)));
            Connection.KeepLogOnClose(false);
            Own(new FinalCheckpoint(Connection, _log, isInPlace: () => !_watch.IsMissing && !IsLogMissing));
            _isAccepted = true;
        }
        catch (SqliteException e)
        {
            throw StorageFailures.Sqlite(_file, e);
        }
    }

    public void Save(StorageBatch batch) => InTransaction(() => _context.Save(batch));

    public void VerifyWritable() => InTransaction(() => _context.SaveTrial(TrialBytes));

    public void Dispose()
    {
        // A database that was not accepted stays as it is.
        if (_isAccepted && _unknown is null)
        {
            _mark.Clear();
        }

        while (_owned.TryPop(out var newest))
        {
            newest.Dispose();
        }
    }

    private void InTransaction(Action write)
    {
        if (_unknown is not null)
        {
            throw StorageFailures.Stopped(_file, _unknown);
        }

        if (_watch.IsMissing)
        {
            throw StorageFailures.Gone(_file);
        }

        if (!_isAccepted)
        {
            Accept();
        }

        try
        {
            // A log that disappears after this is noticed by the next write, which still saves its content.
            if (IsLogMissing)
            {
                throw StorageFailures.LogGone(_file, isMoved: MoveLostLog());
            }

            _mark.Set();
            using var transaction = _context.Database.BeginTransaction();
            write();
            Commit(transaction);
        }
        catch (SqliteException e)
        {
            throw StorageFailures.Sqlite(_file, e);
        }
    }

    /// <summary>SQLite still has the deleted log open, but the writes in it would be lost if the server was killed.</summary>
    private bool MoveLostLog()
    {
        _mark.Clear();
        return Connection.Checkpoint(CheckpointMode.Truncate);
    }

    /// <summary>SQLite fills a last page that is not complete with zeros. Only a log can have the rest, after a kill.</summary>
    private void CheckLength()
    {
        if (new FileInfo(_file).Length % int.Parse(Connection.Read("PRAGMA page_size"), CultureInfo.InvariantCulture) != 0)
        {
            throw StorageFailures.Damaged(_file, "it was cut off");
        }
    }

    /// <summary>
    /// A commit that fails at the disk can be in the log all the same: a restarted server would find it, and the next write would build on
    /// what this one does not know.
    /// </summary>
    private void Commit(IDbContextTransaction transaction)
    {
        try
        {
            transaction.Commit();
            _afterCommit?.Invoke();
        }
        catch (SqliteException e) when (e.SqliteErrorCode == raw.SQLITE_IOERR)
        {
            throw _unknown = StorageFailures.Unknown(_file, e);
        }

        if (_watch.IsMissing)
        {
            throw _unknown = StorageFailures.Gone(_file, isUnknown: true);
        }
    }

    private T Own<T>(T part)
        where T : IDisposable
    {
        _owned.Push(part);
        return part;
    }

    /// <summary>Reports the errors of SQLite while rows are read.</summary>
    private IEnumerable<StoredRow> Guard(IEnumerable<StoredRow> rows)
    {
        using var reader = rows.GetEnumerator();
        while (MoveNext())
        {
            yield return reader.Current;
        }

        bool MoveNext()
        {
            try
            {
                return reader.MoveNext();
            }
            catch (SqliteException e)
            {
                throw StorageFailures.Sqlite(_file, e);
            }
        }
    }
}

/// <param name="Directory">The path of the directory, which is created if it does not exist. Only one server at a time can use it.</param>
internal sealed record SqliteStorageOptions(string Directory)
{
    internal Durability Synchronous { get; init; } = Durability.Full;

    /// <summary>Gets a callback that runs as the last part of each commit. Tests use it to make the disk fail.</summary>
    internal Action? AfterCommit { get; init; }
}
