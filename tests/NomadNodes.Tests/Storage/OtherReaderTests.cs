using Microsoft.Data.Sqlite;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>Another program has a read transaction, which keeps checkpoints from moving the log.</summary>
public sealed class OtherReaderTests : IDisposable
{
    private readonly StorageDirectory _directory = new();
    private readonly StorageDirectory _copy = new();
    private readonly ListLogger _log = new();

    [Fact]
    public void Mark_ReachesTheFile_WithTheFirstWriteAfterTheReader()
    {
        using var storage = _directory.Open(log: _log);
        using (BeginReading())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            storage.Save(Batch.Of(2, Batch.Node("b", 2)));
        }

        storage.Save(Batch.Of(3, Batch.Node("c", 3)));
        File.Copy(_directory.Database, _copy.Database);

        Assert.Contains("Another program is reading", Assert.Single(_log.Warnings), StringComparison.Ordinal);
        Assert.Contains("-wal is missing", Assert.Single(_copy.WarningsOfStart()), StringComparison.Ordinal);
    }

    [Fact]
    public void Mark_ReachesTheFile_IfAKilledServerLeftItInTheLog()
    {
        using var killed = new StorageDirectory();
        using (var storage = _directory.Open())
        using (BeginReading())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Copy(_directory.Database, killed.Database);
            File.Copy(WriteAheadLog.Of(_directory.Database), WriteAheadLog.Of(killed.Database));
        }

        using var next = killed.Open();
        next.Save(Batch.Of(2, Batch.Node("b", 2)));
        File.Copy(killed.Database, _copy.Database);

        Assert.Contains("-wal is missing", Assert.Single(_copy.WarningsOfStart()), StringComparison.Ordinal);
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public void DeletedLog_IsNotReportedAsMoved_UntilTheReaderEnds()
    {
        using var storage = _directory.Open();
        storage.Connection.Run("PRAGMA busy_timeout = 0");
        using (BeginReading())
        {
            storage.Save(Batch.Of(1, Batch.Node("a", 1)));
            File.Delete(WriteAheadLog.Of(_directory.Database));
            Assert.Contains("earlier writes are only in that log", ErrorOfWrite(), StringComparison.Ordinal);
        }

        Assert.Contains("earlier writes are in the database", ErrorOfWrite(), StringComparison.Ordinal);
        File.Copy(_directory.Database, _copy.Database);
        Assert.Equal(1UL, _copy.Reload().RaftIndex);

        string ErrorOfWrite() => Assert.Throws<StorageException>(() => storage.Save(Batch.Of(2, Batch.Node("b", 2)))).Message;
    }

    [Fact]
    public void Stop_NamesTheLog_IfWritesStayInIt()
    {
        using var storage = _directory.Open(log: _log);
        storage.Connection.Run("PRAGMA busy_timeout = 0");
        storage.Save(Batch.Of(1, Batch.Node("a", 1)));
        using var reader = BeginReading();
        storage.Save(Batch.Of(2, Batch.Node("b", 2)));

        storage.Dispose();

        Assert.Contains("the newest writes stay in", Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _directory.Dispose();
        _copy.Dispose();
        _log.Dispose();
    }

    private SqliteConnection BeginReading()
    {
        var reader = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        reader.Run("BEGIN");
        reader.Read("SELECT count(*) FROM meta");
        return reader;
    }
}
