using Microsoft.Extensions.Logging;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

public sealed class CheckpointTests : IDisposable
{
    private readonly StorageDirectory _directory = new();

    [Fact]
    public void Log_StaysInTheLog_IfItIsShort()
    {
        using var storage = _directory.Open();
        var empty = new FileInfo(_directory.Database).Length;

        storage.Save(Batch.Large(1));

        Assert.Equal(empty, new FileInfo(_directory.Database).Length);
    }

    [Fact]
    public void Log_IsOverwritten_AndAllRowsStay_IfTheWriterNeverPauses()
    {
        const int Saves = 300;
        using (var storage = _directory.Open())
        {
            for (var index = 1UL; index <= Saves; index++)
            {
                storage.Save(Batch.Of(index, Batch.Node($"{index}", index, new string('x', 60_000))));
            }

            // The saves have 18 MB, and SQLite moves the log at 4 MB.
            Assert.InRange(new FileInfo(WriteAheadLog.Of(_directory.Database)).Length, 1, 5 << 20);
        }

        Assert.Equal(Saves, _directory.Reload().Tables[StateTables.Nodes].Count());
    }

    [Fact]
    public void Failure_IsLogged_IfTheLogCannotBeMoved()
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        using var log = new ListLogger();
        using var connection = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        connection.EnterLogMode(_directory.Database);
        connection.Run("BEGIN IMMEDIATE");

        new FinalCheckpoint(connection, log, isInPlace: () => true).Dispose();

        var (level, text) = Assert.Single(log.Entries);
        Assert.Equal(LogLevel.Error, level);
        Assert.Contains("is locked by another program", text, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();
}
