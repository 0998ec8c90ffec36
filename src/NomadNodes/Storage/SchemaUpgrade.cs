using System.Globalization;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace NomadNodes.Storage;

/// <summary>Brings a database to the latest migration, or rejects it without a change.</summary>
internal sealed class SchemaUpgrade(StateContext context, SqliteConnection connection, string file)
{
    /// <summary>
    /// The value of <see cref="MetaKeys.SchemaVersion"/> after the latest migration. Servers from before the migrations know only this
    /// number, so each migration after the baseline raises it. A change of the stored members needs a migration, too.
    /// </summary>
    internal const int Version = 7;

    /// <summary>Checks the database, configures the connection for writing, and applies the pending migrations.</summary>
    /// <exception cref="StorageException">The database is foreign, newer, damaged or read-only.</exception>
    internal void Run()
    {
        var version = ReadVersion();
        var known = context.Database.GetMigrations().ToList();
        List<string> applied = version == 0 ? [] : [.. context.Database.GetAppliedMigrations()];
        if (applied.Except(known).FirstOrDefault() is { } unknown)
        {
            throw StorageFailures.NewerMigration(file, unknown);
        }

        var isPending = applied.Count < known.Count;
        if (isPending && version > 0)
        {
            CheckBeforeMigrating(version);
        }

        connection.PrepareWriter(file);
        if (isPending)
        {
            connection.EnterLogMode(file);
            // Since EF Core 9, a process that is killed in Migrate leaves a lock for which the next one would wait forever. DirectoryLock
            // already keeps other servers out.
            connection.Run("DROP TABLE IF EXISTS __EFMigrationsLock");
            context.Database.Migrate();
        }

        CheckColumns();
    }

    /// <summary>Gets the version, or 0 for a database without tables of a server.</summary>
    private int ReadVersion()
    {
        var tables = ReadTables();
        if (tables.TrueForAll(table => table.StartsWith("__EFMigrations", StringComparison.Ordinal)))
        {
            return 0;
        }

        if (!tables.Contains(MetaRow.Table))
        {
            throw StorageFailures.NotOurs(file, $"it has tables, but no table '{MetaRow.Table}'");
        }

        var text = connection.Read($"SELECT \"Value\" FROM \"{MetaRow.Table}\" WHERE \"Key\" = '{MetaKeys.SchemaVersion}'");
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var version) || version == 0)
        {
            throw StorageFailures.NotOurs(file, $"its schema version is '{text}'");
        }

        return version <= Version ? version : throw StorageFailures.NewerSchema(file, version, Version);
    }

    /// <summary>A damaged database must stay as it is, and the baseline must not replace a lost table with an empty one.</summary>
    private void CheckBeforeMigrating(int version)
    {
        if (Baseline.TablesOf(version).Append(TableIndexRow.Table).Except(ReadTables()).FirstOrDefault() is { } missing)
        {
            throw StorageFailures.Damaged(file, $"the table {missing} is missing");
        }

        if (connection.Read("PRAGMA quick_check(1)") is not "ok" and var finding)
        {
            throw StorageFailures.Damaged(file, finding.ReplaceLineEndings(" "));
        }
    }

    /// <summary>Compares the tables in the file with the model.</summary>
    private void CheckColumns()
    {
        var found = connection.ReadAll(
            "SELECT t.name || '.' || c.name FROM sqlite_master t JOIN pragma_table_info(t.name) c WHERE t.type = 'table'");
        var expected = context.Model.GetEntityTypes()
            .SelectMany(entity => entity.GetProperties().Select(property => $"{entity.GetTableName()}.{property.GetColumnName()}"));
        if (expected.Except(found).FirstOrDefault() is { } missing)
        {
            throw StorageFailures.Damaged(file, $"the column {missing} is missing");
        }
    }

    private List<string> ReadTables() => connection.ReadAll("SELECT name FROM sqlite_master WHERE type = 'table'");
}
