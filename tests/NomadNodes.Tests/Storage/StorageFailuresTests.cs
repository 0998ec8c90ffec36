using Microsoft.Data.Sqlite;
using NomadNodes.Errors;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

public sealed class StorageFailuresTests
{
    // The codes are SQLite's primary result codes; those that no test can bring about for real are here too.
    [Theory]
    [InlineData(13, "The disk that holds '/data/x.db' is full. Make room")]
    [InlineData(26, "The file '/data/x.db' is not a database of this server")]
    [InlineData(11, "The database '/data/x.db' is damaged")]
    [InlineData(8, "The database '/data/x.db' cannot be written")]
    [InlineData(3, "The database '/data/x.db' cannot be written")]
    [InlineData(14, "The database '/data/x.db' cannot be written")]
    [InlineData(23, "The database '/data/x.db' cannot be written")]
    [InlineData(5, "The database '/data/x.db' is locked by another program. Close")]
    [InlineData(6, "The database '/data/x.db' is locked by another program. Close")]
    [InlineData(10, "The disk that holds '/data/x.db' failed (why). Check the disk")]
    [InlineData(7, "SQLite failed on '/data/x.db': why.")]
    public void Sqlite_SaysWhatToDo_OfEachKindOfFailure(int code, string text)
        =>
        Assert.StartsWith(text, StorageFailures.Sqlite("/data/x.db", new SqliteException("why", code)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(5130)]
    [InlineData(5386)]
    public void FolderWithoutSharedMemory_IsNotTakenForAFailedDisk(int extendedCode) => Assert.Contains(
        "Set Data:Directory to a folder on a local disk",
        StorageFailures.Sqlite("/data/x.db", new SqliteException("disk I/O error", 10, extendedCode)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void SharedMemoryThatCannotGrow_IsAFullDisk() => Assert.StartsWith(
        "The disk that holds '/data/x.db' is full",
        StorageFailures.Sqlite("/data/x.db", new SqliteException("disk I/O error", 10, 4874)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void ReadOnlyDisk_IsNotTakenForAFullOne() => Assert.Equal(
        "The data directory '/data' cannot be written: Read-only file system : '/data/lock'. "
            + $"Set Data:Directory to a place that {ServerUser.Text} may write to; nothing was changed.",
        StorageFailures.CannotWrite("/data", new IOException("Read-only file system : '/data/lock'", 30)).Message);

    [SystemFact(Needs.ProcFiles)]
    public void ForbiddenDirectory_NamesTheIdOfTheUser()
    {
        // The line has the real ID, and then the effective one.
        var id = File.ReadLines("/proc/self/status").Single(line => line.StartsWith("Uid:", StringComparison.Ordinal)).Split('\t')[2];
        var denied = new UnauthorizedAccessException("Access is denied.");

        Assert.All(
            [StorageFailures.CannotWrite("/data", denied), StorageFailures.NoDirectory("/data", denied)],
            error => Assert.Contains(
                $"is denied. Set Data:Directory to another place, or give the server's user (ID {id}) the right to write there",
                error.Message,
                StringComparison.Ordinal));
    }
}
