using System.Globalization;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Design;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.Logging;
using SQLitePCL;

namespace NomadNodes.Storage;

/// <summary>The EF Core context of the database, which loads and saves its rows. It does not close the connection.</summary>
internal sealed class StateContext(SqliteConnection connection) : DbContext
{
    // RelationalEventId.PendingModelChangesWarning, which EF Core 8 does not have.
    private static readonly EventId PendingModelChanges = new(20409);

    /// <summary>Loads the state. The rows of a table are read while they are enumerated.</summary>
    public StoredState Load()
    {
        var meta = LoadMeta();
        return new StoredState(
            meta.Remove(MetaKeys.RaftIndex, out var index) ? ParseIndex(index) : 0,
            StateTables.All.ToDictionary(table => table, LoadRows),
            LoadIndexes(),
            meta);
    }

    /// <summary>Saves a batch in the open transaction.</summary>
    /// <remarks>
    /// Not SaveChanges: with it, a client that sends one write after the other is slower than with a real Nomad server, even with one
    /// statement less in each commit. The state is immutable and knows its changes, so there is nothing to track.
    /// </remarks>
    public void Save(StorageBatch batch)
    {
        foreach (var change in batch.Rows)
        {
            Save(change);
        }

        foreach (var (table, index) in batch.TableIndexes)
        {
            Database.ExecuteSql(
                $"""INSERT INTO table_indexes VALUES ({table}, {index}) ON CONFLICT DO UPDATE SET "Index" = excluded."Index";""");
        }

        foreach (var (key, value) in batch.Meta)
        {
            SaveMeta(key, value);
        }

        SaveMeta(MetaKeys.RaftIndex, batch.RaftIndex.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Adds a value of some length in the open transaction, and removes it again.</summary>
    public void SaveTrial(int bytes) =>
        Database.ExecuteSql($"INSERT INTO meta VALUES ('trial', zeroblob({bytes})); DELETE FROM meta WHERE Key = 'trial';");

    protected override void OnConfiguring(DbContextOptionsBuilder options) => options
        .UseSqlite(connection)
        .UseQueryTrackingBehavior(QueryTrackingBehavior.NoTracking)
        // A test compares the model with the migrations. EF Core would do that before each migration.
        // It also throws if the whole process has more than twenty service providers, which a user's tests can cause.
        .ConfigureWarnings(warnings => warnings.Ignore(PendingModelChanges, CoreEventId.ManyServiceProvidersCreatedWarning));

    protected override void OnModelCreating(ModelBuilder model)
    {
        foreach (var table in StateTables.All)
        {
            model.SharedTypeEntity<StoredRow>(table, row => row.ToTable(table).HasKey(nameof(StoredRow.Key)));
        }

        model.Entity<TableIndexRow>().ToTable(TableIndexRow.Table).HasKey(nameof(TableIndexRow.Key));
        model.Entity<MetaRow>().ToTable(MetaRow.Table).HasKey(nameof(MetaRow.Key));
    }

    private static ulong ParseIndex(string text) => ulong.TryParse(text, CultureInfo.InvariantCulture, out var index)
        ? index
        : throw new SqliteException($"its {MetaKeys.RaftIndex} is '{text}'", raw.SQLITE_CORRUPT);

    private void Save(RowChange change)
    {
        // A table cannot be a parameter. Its name is one of StateTables, and never comes from a client.
        var (table, row) = change;
        if (change.IsDeletion)
        {
            var delete = $$"""DELETE FROM "{{table}}" WHERE Key = {0};""";
            Database.ExecuteSqlRaw(delete, row.Key);
            return;
        }

        var upsert = $$"""
            INSERT INTO "{{table}}" (Key, CreateIndex, ModifyIndex, Document) VALUES ({0}, {1}, {2}, {3})
            ON CONFLICT DO UPDATE SET CreateIndex = excluded.CreateIndex, ModifyIndex = excluded.ModifyIndex, Document = excluded.Document;
            """;
        Database.ExecuteSqlRaw(upsert, row.Key, row.CreateIndex, row.ModifyIndex, row.Document);
    }

    private void SaveMeta(string key, string value) =>
        Database.ExecuteSql($"INSERT INTO meta VALUES ({key}, {value}) ON CONFLICT DO UPDATE SET Value = excluded.Value;");

    private IEnumerable<StoredRow> LoadRows(string table) => HasRows(table) ? Set<StoredRow>(table).OrderBy(row => row.Key) : [];

    private List<TableIndex> LoadIndexes() =>
        HasRows(TableIndexRow.Table) ? Set<TableIndexRow>().ToList().ConvertAll(row => new TableIndex(row.Key, row.Index)) : [];

    private Dictionary<string, string> LoadMeta()
    {
        var meta = new Dictionary<string, string>();
        foreach (var (key, value) in HasRows(MetaRow.Table, besides: 1) ? Set<MetaRow>().ToList() : [])
        {
            // SQLite does not compare a table with its index when it reads.
            if (!meta.TryAdd(key, value))
            {
                throw new SqliteException($"the table {MetaRow.Table} has two rows with the key '{key}'", raw.SQLITE_CORRUPT);
            }
        }

        meta.Remove(MetaKeys.SchemaVersion);
        return meta;
    }

    // EF Core compiles a query for each table, which takes longer than reading most of them. A new database needs no query at all.
    private bool HasRows(string table, int besides = 0) => connection.Read($"SELECT 1 FROM \"{table}\" LIMIT 1 OFFSET {besides}") == "1";

    /// <summary>Creates the context for dotnet-ef.</summary>
    internal sealed class DesignTimeFactory : IDesignTimeDbContextFactory<StateContext>
    {
        public StateContext CreateDbContext(string[] args)
        {
            SqliteLibrary.Load();
            return new(new SqliteConnection());
        }
    }
}
