using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

public sealed class SchemaTests : IDisposable
{
    private const string Columns =
        "SELECT concat_ws(' ', t.name, c.name, c.type, c.\"notnull\", c.pk) FROM sqlite_master t JOIN pragma_table_info(t.name) c "
        + "WHERE t.type = 'table' AND t.name NOT GLOB '__EF*' ORDER BY t.name, c.name";

    private readonly StorageDirectory _directory = new();

    /// <summary>EF Core checks their number only for the first context of a process, so this test cannot cause the error itself.</summary>
    [Fact]
    public void Context_AllowsManyServiceProvidersInTheProcess()
    {
        using var context = new StateContext.DesignTimeFactory().CreateDbContext([]);

        var warnings = context.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()!.WarningsConfiguration;

        Assert.Equal(WarningBehavior.Ignore, warnings.GetBehavior(CoreEventId.ManyServiceProvidersCreatedWarning));
    }

    [Fact]
    public void Model_HasNoChange_WithoutAMigration()
    {
        using var context = new StateContext.DesignTimeFactory().CreateDbContext([]);

        Assert.False(context.Database.HasPendingModelChanges(), "The model has changed. Add a migration (CONTRIBUTING-recipes.md).");
    }

    [Fact]
    public void NewDatabase_HasTheTablesOfTheModel_AndTheLatestVersion()
    {
        using var storage = _directory.Open();

        AssertCurrent(storage);
    }

    [Fact]
    public void EachMigration_AfterTheBaseline_RaisesTheVersion()
    {
        const int VersionOfBaseline = 6;
        using var context = new StateContext.DesignTimeFactory().CreateDbContext([]);

        Assert.Equal(SchemaUpgrade.Version, VersionOfBaseline + context.Database.GetMigrations().Count() - 1);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    public void DatabaseFromBeforeTheMigrations_IsAdopted_WithItsRows(int version)
    {
        StoreVersion(version);

        using var storage = _directory.Open();

        AssertCurrent(storage);
        Assert.Equal(["a 1 1 {}"], storage.Load().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public void DatabaseOfTheBaseline_IsMigrated_WithItsRows()
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        Change("DELETE FROM __EFMigrationsHistory WHERE MigrationId NOT LIKE '%Baseline'");
        Change("UPDATE meta SET Value = '6' WHERE Key = 'schema_version'");

        using var storage = _directory.Open();

        AssertCurrent(storage);
        Assert.Equal(["a 1 1 {}"], storage.Load().Tables[StateTables.Nodes].Describe());
    }

    [Fact]
    public async Task KillDuringAMigration_DoesNotBlockTheNextStart()
    {
        StoreVersion(2);
        // What EF Core commits before it begins the transaction of a migration.
        Change("""
            CREATE TABLE __EFMigrationsLock (Id INTEGER NOT NULL PRIMARY KEY, Timestamp TEXT NOT NULL);
            INSERT INTO __EFMigrationsLock VALUES (1, '2026-01-01 00:00:00+00:00');
            CREATE TABLE __EFMigrationsHistory (MigrationId TEXT NOT NULL PRIMARY KEY, ProductVersion TEXT NOT NULL);
            """);

        using var storage = await Task.Run(() => _directory.Open()).WaitAsync(Timeouts.Long);

        AssertCurrent(storage);
    }

    [Fact]
    public void FailedMigration_ChangesNoTable()
    {
        StoreVersion(2);
        // The last table of the baseline cannot be created.
        Change("CREATE INDEX job_submissions ON nodes (ModifyIndex)");

        Assert.Throws<StorageException>(() => _directory.Open());

        using var connection = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        Assert.Equal("", connection.Read("SELECT name FROM sqlite_master WHERE name = 'variables'"));
        Assert.Equal("2", ReadVersion(connection));
    }

    public void Dispose() => _directory.Dispose();

    private static string ReadVersion(SqliteConnection connection) =>
        connection.Read("SELECT Value FROM meta WHERE Key = 'schema_version'");

    private static void AssertCurrent(SqliteStorage storage)
    {
        using var expected = new SqliteConnection("Data Source=:memory:");
        using var context = new StateContext(expected);
        expected.Open();
        expected.Run(context.Database.GenerateCreateScript());

        Assert.Equal(expected.ReadAll(Columns), storage.Connection.ReadAll(Columns));
        Assert.Equal(context.Database.GetMigrations(), storage.Connection.ReadAll("SELECT MigrationId FROM __EFMigrationsHistory"));
        Assert.Equal($"{SchemaUpgrade.Version}", ReadVersion(storage.Connection));
    }

    private void StoreVersion(int version)
    {
        _directory.Store(Batch.Of(1, Batch.Node("a", 1)));
        var later = StateTables.All.Except(Baseline.TablesOf(version)).Concat(["__EFMigrationsHistory", "__EFMigrationsLock"]);
        Change(string.Concat(later.Select(table => $"DROP TABLE IF EXISTS {table};")));
        Change($"UPDATE meta SET Value = '{version}' WHERE Key = 'schema_version'");
    }

    private void Change(string sql)
    {
        using var connection = SqlitePragmas.Connect(_directory.Database, Durability.Off);
        connection.Run(sql);
    }
}
