using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>A stop leaves the log mode, so that the next start can tell a log of another database.</summary>
public sealed class ForeignLogTests : IDisposable
{
    private readonly StorageDirectory _directory = new();
    private readonly StorageDirectory _killed = new();

    [Fact]
    public void BackupOverAKilledServer_IsRejected_UntilTheLogIsDeleted()
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        var backup = _directory.ReadDatabase();
        WriteAndKill();
        File.WriteAllBytes(_killed.Database, backup);
        var log = File.ReadAllBytes(WriteAheadLog.Of(_killed.Database));

        var error = Assert.Throws<StorageException>(_killed.Reload).Message;

        Assert.Contains("nomadnodes.db-wal' does not belong to", error, StringComparison.Ordinal);
        Assert.Contains("Move the log and 'nomadnodes.db-shm'", error, StringComparison.Ordinal);
        Assert.Equal(backup, _killed.ReadDatabase());
        Assert.Equal(log, File.ReadAllBytes(WriteAheadLog.Of(_killed.Database)));
        File.Delete(WriteAheadLog.Of(_killed.Database));
        Assert.Equal(["a 1 1 {}"], _killed.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void OwnLogOfAKilledServer_IsApplied()
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));

        WriteAndKill();

        Assert.Equal(["a 1 1 {}", "b 2 2 {}"], _killed.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void StartThatFails_LeavesTheFilesOfAKilledServer()
    {
        WriteAndKill();
        var database = _killed.ReadDatabase();
        var log = File.ReadAllBytes(WriteAheadLog.Of(_killed.Database));

        using (var notAccepted = _killed.Open())
        {
            notAccepted.Load();
        }

        Assert.Equal(database, _killed.ReadDatabase());
        Assert.Equal(log, File.ReadAllBytes(WriteAheadLog.Of(_killed.Database)));
        Assert.Empty(_killed.WarningsOfStart());
        Assert.False(File.Exists(WriteAheadLog.Of(_killed.Database)));
    }

    [Fact]
    public void StopWithAConnectedReader_LogsNothing_AndKeepsTheWrites()
    {
        using var log = new ListLogger();
        using var storage = _directory.Open(log: log);
        storage.Save(Batch.Of(1, Batch.Node("a", 1)));
        using var reader = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        reader.Read("SELECT count(*) FROM meta");

        storage.Dispose();

        Assert.Empty(log.Entries);
        Assert.Equal(["a 1 1 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [SystemFact(Needs.ProcFiles)]
    public void StopInAMovedDirectory_LeavesTheLogOfItsSuccessor()
    {
        using var moved = _directory.Open();
        moved.Save(Batch.Of(1, Batch.Node("a", 1)));
        Directory.Move(_directory.Path, Path.Combine(_killed.Path, "aside"));
        using var successor = _directory.Open();
        successor.Save(Batch.Of(1, Batch.Node("b", 1)));

        moved.Dispose();

        Assert.True(WriteAheadLog.HasContent(_directory.Database));
    }

    public void Dispose()
    {
        _directory.Dispose();
        _killed.Dispose();
    }

    private void WriteAndKill()
    {
        using var storage = _directory.Open();
        storage.Save(Batch.Of(2, Batch.Node("b", 2)));
        File.Copy(_directory.Database, _killed.Database);
        File.Copy(WriteAheadLog.Of(_directory.Database), WriteAheadLog.Of(_killed.Database));
    }
}
