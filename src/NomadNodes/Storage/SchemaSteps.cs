using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Data.Sqlite;

namespace NomadNodes.Storage;

/// <summary>
/// The migrations of the database schema. Step N creates version N from version N - 1. A released step must never change. Each change of
/// the model needs a new step.
/// </summary>
internal static class SchemaSteps
{
    internal static IReadOnlyList<string> All { get; } =
        [.. StateTables.ByVersion.Select((tables, at) => string.Concat(tables.Select(Table)) + OtherChanges(version: at + 1))];

    /// <summary>Gets what a version changes besides adding tables of records.</summary>
    private static string OtherChanges(int version) => version switch
    {
        1 => """
            CREATE TABLE "table_indexes" ("Key" TEXT NOT NULL CONSTRAINT "PK_table_indexes" PRIMARY KEY, "Index" INTEGER NOT NULL);
            CREATE TABLE "meta" ("Key" TEXT NOT NULL CONSTRAINT "PK_meta" PRIMARY KEY, "Value" TEXT NOT NULL);
            """,
        _ => "",
    };

    private static string Table(string name) => $"""
        CREATE TABLE "{name}" (
            "Key" TEXT NOT NULL CONSTRAINT "PK_{name}" PRIMARY KEY,
            "CreateIndex" INTEGER NOT NULL,
            "ModifyIndex" INTEGER NOT NULL,
            "Document" BLOB NOT NULL
        );

        """;
}

/// <summary>
/// Compares the tables in the file with the rows that the server reads and writes. A test does the same with the model of EF Core.
/// </summary>
internal static class SchemaCheck
{
    /// <summary>Runs the check.</summary>
    /// <exception cref="StorageException">A table or column is missing.</exception>
    internal static void Run(SqliteConnection connection, string file)
    {
        var found = ReadColumns(connection);
        IEnumerable<string> expected =
        [
            .. StateTables.All.SelectMany(table => StateRow.Columns.Select(column => $"{table}.{column}")),
            .. TableIndexRow.Columns.Select(column => $"{TableIndexRow.Table}.{column}"),
            .. MetaRow.Columns.Select(column => $"{MetaRow.Table}.{column}"),
        ];
        if (expected.FirstOrDefault(column => !found.Contains(column)) is { } missing)
        {
            throw StorageFailures.Damaged(file, $"the column {missing} is missing");
        }
    }

    private static HashSet<string> ReadColumns(SqliteConnection connection)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT t.name || '.' || c.name FROM sqlite_master t JOIN pragma_table_info(t.name) c WHERE t.type = 'table'";
        using var reader = command.ExecuteReader();
        var columns = new HashSet<string>();
        while (reader.Read())
        {
            columns.Add(reader.GetString(0));
        }

        return columns;
    }
}

/// <summary>
/// Creates a database or migrates it to the latest version, or rejects it without a change. Only a migration starts EF Core, because
/// that takes as long as the whole start of a server.
/// </summary>
internal sealed class SchemaUpgrade(SqliteConnection connection, string file, IReadOnlyList<string> steps)
{
    /// <summary>Gets the version, or 0 for an empty file.</summary>
    internal int ReadVersion()
    {
        using var transaction = connection.BeginTransaction();
        if (CountTables("") == 0)
        {
            return 0;
        }

        if (CountTables($" AND name = '{MetaRow.Table}'") == 0)
        {
            throw StorageFailures.NotOurs(file, $"it has tables, but no table '{MetaRow.Table}'");
        }

        return ParseVersion(connection.Read($"SELECT \"Value\" FROM \"{MetaRow.Table}\" WHERE \"Key\" = '{MetaKeys.SchemaVersion}'"));
    }

    /// <summary>Creates the tables of a new file.</summary>
    internal void Create()
    {
        // Users learn of a wrong version of EF Core before they have data that needs a migration.
        ProviderCheck.Run(Path.GetDirectoryName(file)!);
        using var transaction = connection.BeginTransaction();
        RunSteps(version: 0);
        transaction.Commit();
    }

    internal void Run(int version)
    {
        if (version != steps.Count)
        {
            ProviderCheck.Run(Path.GetDirectoryName(file)!);
            Migrate(version);
        }
    }

    // Compiling this method loads EF Core, which must follow the check of its version.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Migrate(int version)
    {
        using var context = new StateContext(connection);
        using var transaction = context.Database.BeginTransaction();
        RunSteps(version);
        transaction.Commit();
    }

    private void RunSteps(int version)
    {
        for (var next = version; next < steps.Count; next++)
        {
            connection.Run(steps[next]);
        }

        connection.Run(
            $"""
            INSERT INTO "{MetaRow.Table}" VALUES ('{MetaKeys.SchemaVersion}', '{steps.Count}')
            ON CONFLICT ("Key") DO UPDATE SET "Value" = excluded."Value"
            """);
    }

    private int ParseVersion(string text)
    {
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var version) || version == 0)
        {
            throw StorageFailures.NotOurs(file, $"its schema version is '{text}'");
        }

        if (version > steps.Count)
        {
            throw StorageFailures.NewerSchema(file, version, steps.Count);
        }

        return version;
    }

    private int CountTables(string condition) => int.Parse(
        connection.Read($"SELECT count(*) FROM sqlite_master WHERE type = 'table'{condition}"), CultureInfo.InvariantCulture);
}

/// <summary>
/// Compares the versions of EF Core and its SQLite provider. If a service uses another major version of EF Core, that version is also used
/// in the process of its tests, but the provider may have another one.
/// </summary>
internal static class ProviderCheck
{
    private const string SkipSwitch = "NomadNodes.SkipProviderCheck";

    /// <summary>Runs the check.</summary>
    /// <exception cref="StorageException">The major versions are different.</exception>
    internal static void Run(string directory)
    {
        if (AppContext.TryGetSwitch(SkipSwitch, out var isSkipped) && isSkipped)
        {
            return;
        }

        // The assemblies are found by name, because using their types would fail before the versions can be compared.
        var core = VersionOf("Microsoft.EntityFrameworkCore");
        var provider = VersionOf("Microsoft.EntityFrameworkCore.Sqlite");
        if (core.Major != provider.Major)
        {
            throw StorageFailures.OtherProvider(directory, core, provider);
        }
    }

    private static Version VersionOf(string assembly) => Assembly.Load(assembly).GetName().Version!;
}
