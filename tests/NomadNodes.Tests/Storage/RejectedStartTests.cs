using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>Directories and files that cannot be used: a clear message, and every byte of the database as it was.</summary>
public sealed class RejectedStartTests : IDisposable
{
    private readonly StorageDirectory _directory = new();

    [Fact]
    public void SecondServer_IsRejectedWithTheProcessId_UntilTheFirstEnds()
    {
        using (var first = _directory.Open())
        {
            first.Save(Batch.Of(1, Batch.Node("a", 1)));
            var error = AssertRejected("is in use by another server", "Stop that one, or set Data:Directory");
            Assert.Contains($"(process {Environment.ProcessId})", error, StringComparison.Ordinal);
            first.Save(Batch.Of(2, Batch.Node("b", 2)));
        }

        Assert.Equal(["a 1 1 {}", "b 2 2 {}"], _directory.Reload().Tables[StateTables.Nodes].Describe());
    }

    [Theory]
    [InlineData("")]
    [InlineData("-5x")]
    public void SecondServer_IsRejectedWithoutANumber_IfTheProcessIdCannotBeRead(string text)
    {
        using var first = _directory.Open();
        File.WriteAllText(Path.Combine(_directory.Path, DirectoryLock.ProcessIdFile), text);

        AssertRejected($"'{_directory.Path}' is in use by another server. Stop");
    }

    [Fact]
    public void LockFile_IsNoObstacle_IfItsServerIsGone()
    {
        File.WriteAllText(Path.Combine(_directory.Path, DirectoryLock.LockFile), "");
        File.WriteAllText(Path.Combine(_directory.Path, DirectoryLock.ProcessIdFile), "1");

        Assert.Equal(0UL, _directory.Reload().RaftIndex);
    }

    [Fact]
    public void RejectedStart_FreesTheDirectory_ForTheNextOne()
    {
        File.WriteAllText(_directory.Database, "no database, but long enough to look like one if it had the right first bytes");
        AssertRejected("is not a database of this server");
        File.Delete(_directory.Database);

        Assert.Equal(0UL, _directory.Reload().RaftIndex);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1000)]
    public void NewerSchema_IsRejected(int above)
    {
        var known = SchemaUpgrade.Version;
        var version = known + above;
        _directory.Store(Batch.Large(1));
        Change($"UPDATE meta SET \"Value\" = '{version}' WHERE \"Key\" = 'schema_version'");

        AssertRejectedUntouched(
            string.Create(CultureInfo.InvariantCulture, $"has schema version {version}, and this server knows versions up to {known}"),
            "Start the newer server that wrote it");
    }

    [SystemFact(Needs.SymbolicLinks)]
    public void LinkedDatabase_IsRejectedAsALink()
    {
        _directory.Store(Batch.Large(1));
        File.Move(_directory.Database, Path.Combine(_directory.Path, "monday.db"));
        File.CreateSymbolicLink(_directory.Database, "monday.db");

        AssertRejectedUntouched("is a symbolic link to 'monday.db'", "link the whole directory");
    }

    [Fact]
    public void UnknownMigration_IsRejected()
    {
        _directory.Store(Batch.Large(1));
        Change("INSERT INTO __EFMigrationsHistory VALUES ('20990101000000_Later', '8.0.0')");

        AssertRejectedUntouched("has the migration 20990101000000_Later", "Start the newer server that wrote it");
    }

    [Theory]
    [InlineData("DELETE FROM meta WHERE \"Key\" = 'schema_version'", "its schema version is ''")]
    [InlineData("UPDATE meta SET \"Value\" = 'x' WHERE \"Key\" = 'schema_version'", "its schema version is 'x'")]
    [InlineData("UPDATE meta SET \"Value\" = '0' WHERE \"Key\" = 'schema_version'", "its schema version is '0'")]
    [InlineData("UPDATE meta SET \"Value\" = 'x' WHERE \"Key\" = 'raft_index'", "is damaged: its raft_index is 'x'")]
    [InlineData("ALTER TABLE evals DROP COLUMN ModifyIndex", "the column evals.ModifyIndex is missing")]
    [InlineData("DROP TABLE evals; DROP TABLE __EFMigrationsHistory", "the table evals is missing")]
    [InlineData("DROP TABLE meta", "it has tables, but no table 'meta'")]
    [InlineData("DROP TABLE evals", "the column evals.")]
    [InlineData(
        "CREATE TABLE twice AS SELECT * FROM meta UNION ALL SELECT * FROM meta WHERE \"Key\" = 'raft_index'; DROP TABLE meta; "
            + "ALTER TABLE twice RENAME TO meta",
        "is damaged: the table meta has two rows with the key 'raft_index'")]
    public void OtherPeoplesDatabase_IsRejected(string change, string why)
    {
        _directory.Store(Batch.Large(1));
        Change(change);

        AssertRejectedUntouched(why, "away to start with an empty state");
    }

    [Fact]
    public void OtherFile_IsRejected_IfItIsNotADatabase()
    {
        File.WriteAllText(_directory.Database, string.Concat(Enumerable.Repeat("no database at all\n", 1000)));

        AssertRejectedUntouched("is not a database of this server: it is not a SQLite database", "Move it away");
    }

    [Theory]
    [InlineData("overwritten", false)]
    [InlineData("overwritten", true)]
    [InlineData("cut off", false)]
    [InlineData("cut off", true)]
    public void DamagedFile_IsRejected_AtStartOrLoad(string damage, bool needsMigration)
    {
        _directory.Store(Batch.Large(1));
        if (needsMigration)
        {
            Change("DROP TABLE __EFMigrationsHistory");
        }

        using (var file = File.OpenWrite(_directory.Database))
        {
            // Past the first page and the pages of the still empty tables.
            const int From = 80 * SqlitePragmas.PageSize;
            file.Seek(From, SeekOrigin.Begin);
            if (damage == "cut off")
            {
                file.SetLength(From);
            }
            else
            {
                file.Write(Enumerable.Repeat((byte)0xA5, (int)(file.Length - From)).ToArray());
            }
        }

        AssertRejectedUntouched("is damaged", "Put a copy back that is whole");
    }

    [Fact]
    public void FileThatWasCutOff_IsRejected_AtAnyLength()
    {
        const int Page = SqlitePragmas.PageSize;
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        var whole = _directory.ReadDatabase();

        Assert.All([0, 1, 2, 15, 16, 99, 100, 512, Page - 1, Page, Page + 1, whole.Length - Page, whole.Length - 1], length =>
        {
            File.WriteAllBytes(_directory.Database, whole[..length]);
            AssertRejectedUntouched("away to start with an empty state");
        });
    }

    [Fact]
    public void Directory_IsRejected_IfItCannotBeMade()
    {
        var path = Path.Combine(_directory.Path, "file", "data");
        File.WriteAllText(Path.Combine(_directory.Path, "file"), "in the way");

        AssertRejected(() => Open(path), $"The data directory '{path}' cannot be created", "Set Data:Directory");
    }

    [Fact]
    public void Directory_IsMadeWithItsParents_IfItIsMissing()
    {
        var path = Path.Combine(_directory.Path, "a", "b");

        Open(path);

        Assert.True(File.Exists(Path.Combine(path, SqliteStorage.DatabaseFile)));
    }

    [SystemFact(Needs.DevFull)]
    public void FullDisk_IsReported_AtStart()
    {
        _directory.Store(Batch.Large(1));
        // The smallest thing that a start has to write.
        File.CreateSymbolicLink(Path.Combine(_directory.Path, DirectoryLock.ProcessIdFile), "/dev/full");

        AssertRejectedUntouched("cannot be written: No space left on device", "Make room");
    }

    public void Dispose() => _directory.Dispose();

    private static void Open(string path)
    {
        using var storage = SqliteStorage.Open(new SqliteStorageOptions(path) { Synchronous = Durability.Off }, NullLogger.Instance);
        foreach (var rows in storage.Load().Tables.Values)
        {
            Assert.All(rows, Assert.NotNull);
        }
    }

    private static string AssertRejected(Action open, params string[] parts)
    {
        var error = Assert.Throws<StorageException>(open).Message;
        Assert.All(parts, part => Assert.Contains(part, error, StringComparison.Ordinal));
        return error;
    }

    private string AssertRejected(params string[] parts) => AssertRejected(() => Open(_directory.Path), parts);

    private void AssertRejectedUntouched(params string[] parts)
    {
        var before = _directory.ReadDatabase();
        AssertRejected([_directory.Path, .. parts]);
        Assert.Equal(before, _directory.ReadDatabase());
    }

    private void Change(string sql)
    {
        using var connection = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        connection.Run(sql);
    }
}
