using Microsoft.Data.Sqlite;
using NomadNodes.Errors;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>Files that are deleted, moved, cut off or forgotten in a copy, and disks that fail at the last moment.</summary>
public sealed class LostFilesTests : IDisposable
{
    private const int IoError = 10;
    private const int FailedSync = 1034;

    private readonly StorageDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [SystemFact(Needs.ProcFiles)]
    public void Save_IsRejected_WhileTheDirectoryIsNotInItsPlace()
    {
        var aside = _directory.Path + "-aside";
        using (var storage = _directory.Open())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            Directory.Move(_directory.Path, aside);
            AssertRejected(storage, "deleted, moved or replaced", RequestErrors.DataMoved);
            using (_directory.Open())
            {
                AssertRejected(storage, "deleted, moved or replaced", RequestErrors.DataMoved);
            }

            Directory.Delete(_directory.Path, recursive: true);
            Directory.Move(aside, _directory.Path);
            storage.Save(Batch.Of(2, Batch.Node("b", 2)));
        }

        Assert.Equal(["a 1 1 {}", "b 2 2 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public void Save_IsRejected_IfTheDirectoryIsDeleted()
    {
        using (var storage = _directory.Open())
        {
            Directory.Delete(_directory.Path, recursive: true);
            AssertRejected(storage, "deleted, moved or replaced", RequestErrors.DataMoved);
        }

        Directory.CreateDirectory(_directory.Path);
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public void Save_IsRejected_IfOnlyTheLogIsDeleted_AndEarlierWritesAreKept()
    {
        using var killed = new StorageDirectory();
        using (var storage = _directory.Open())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Delete(_directory.Database + "-wal");
            AssertRejected(storage, "-wal' was deleted or moved while the server uses it", StorageFailures.LogMoved);
            AssertRejected(storage, "-wal' was deleted or moved while the server uses it", StorageFailures.LogMoved);
            // The files as they would be after a kill.
            File.Copy(_directory.Database, killed.Database);
        }

        Assert.Empty(killed.WarningsOfStart());
        Assert.Equal(["a 1 1 {}"], killed.Reload().Tables[StateTables.Nodes].Describe());
        Assert.Equal(["a 1 1 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public void Save_IsRejected_WhileTheLogIsNotInItsPlace()
    {
        var log = _directory.Database + "-wal";
        using var killed = new StorageDirectory();
        using (var storage = _directory.Open())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Move(log, log + "-aside");
            AssertRejected(storage, "-wal' was deleted or moved while the server uses it", StorageFailures.LogMoved);
            File.Move(log + "-aside", log);
            storage.Save(Batch.Of(2, Batch.Node("b", 2)));
            File.Copy(_directory.Database, killed.Database);
        }

        Assert.Contains("-wal is missing", Assert.Single(killed.WarningsOfStart()), StringComparison.Ordinal);
        Assert.Equal(["a 1 1 {}", "b 2 2 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void Writes_Stop_IfTheResultOfOneIsUnknown()
    {
        using (var storage = _directory.Open(options => options with
        {
            AfterCommit = () => throw new SqliteException("disk I/O error", IoError, FailedSync),
        }))
        {
            AssertRejected(storage, "Whether the write is stored is unknown until the server is restarted", RequestErrors.PerhapsSaved);
            AssertRejected(storage, "until it is restarted, because an earlier write failed", RequestErrors.WritesStopped);
        }

        Assert.Equal(9UL, _directory.Reload().RaftIndex);
    }

    [Fact]
    public void EmptyFile_IsDamage()
    {
        File.WriteAllText(_directory.Database, "");

        Assert.Contains(
            "is damaged: it is empty",
            Assert.Throws<StorageException>(() => _directory.Open()).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void NewDatabase_GetsItsNameWhenItIsComplete()
    {
        // Of a server that was killed at its first start.
        File.WriteAllText(_directory.Database + ".new", "half");

        Assert.Equal(0UL, _directory.Reload().RaftIndex);
        Assert.Equal(
            [SqliteStorage.DatabaseFile, DirectoryLock.LockFile],
            Directory.GetFiles(_directory.Path).Select(Path.GetFileName).Order(StringComparer.Ordinal).Reverse());
    }

    [Fact]
    public void Log_OfADatabaseThatWasMovedAway_IsKeptForIt()
    {
        using var left = new StorageDirectory();
        using (var storage = _directory.Open())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Copy(_directory.Database + "-wal", left.Database + "-wal");
            File.Copy(_directory.Database, left.Database + ".aside");
        }

        var log = File.ReadAllBytes(left.Database + "-wal");
        var error = Assert.Throws<StorageException>(() => left.Open()).Message;

        Assert.Contains($"its write-ahead log '{left.Database}-wal' is still there", error, StringComparison.Ordinal);
        Assert.Contains("move the log and 'nomadnodes.db-shm' to the place where the database is now", error, StringComparison.Ordinal);
        Assert.False(File.Exists(left.Database));
        Assert.Equal(log, File.ReadAllBytes(left.Database + "-wal"));
        File.Move(left.Database + ".aside", left.Database);
        Assert.Equal(["a 1 1 {}"], left.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void EmptyLog_IsNoObstacle_ForANewDatabase()
    {
        File.WriteAllText(_directory.Database + "-wal", "");

        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));

        Assert.Equal(["a 1 1 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void DamagedFile_IsMovedAwayWithItsLog() =>
        Assert.Contains(
            "If 'x.db-wal' and 'x.db-shm' exist, they belong to this file: move them away with it",
            StorageFailures.Damaged("/data/x.db", "why").Message,
            StringComparison.Ordinal);

    [Fact]
    public void CutOffFile_IsNotAFailingDisk() =>
        Assert.Contains(
            "is damaged: it is shorter",
            StorageFailures.Sqlite("/data/x.db", new SqliteException("disk I/O error", IoError, 522)).Message,
            StringComparison.Ordinal);

    [Fact]
    public void Copy_WithoutItsLog_OpensWithAWarning()
    {
        using var copy = new StorageDirectory();
        using var whole = new StorageDirectory();
        using (var storage = _directory.Open())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Copy(_directory.Database, copy.Database);
            File.Copy(_directory.Database, whole.Database);
            File.Copy(_directory.Database + "-wal", whole.Database + "-wal");
        }

        Assert.Contains(
            $"{copy.Database}-wal is missing. Without it, the newest writes can be lost",
            Assert.Single(copy.WarningsOfStart()),
            StringComparison.Ordinal);
        Assert.Empty(whole.WarningsOfStart());
        Assert.Empty(_directory.WarningsOfStart());
        // Closed in good order since then.
        Assert.Empty(copy.WarningsOfStart());
    }

    private static void AssertRejected(SqliteStorage storage, string message, ApiError response)
    {
        var error = Assert.Throws<StorageException>(() => storage.Save(Batch.Of(9, Batch.Node("x", 9))));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(response, error.Error);
    }
}
