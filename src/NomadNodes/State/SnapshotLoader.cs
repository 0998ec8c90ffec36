using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>Creates the snapshot from storage.</summary>
internal static class SnapshotLoader
{
    // Every state has a row of these, but one that was saved before the table was kept does not.
    private static readonly ITableSchema[] NeverEmpty = [Schemas.Namespaces, Schemas.SchedulerConfig, Schemas.AutopilotConfig];

    /// <summary>
    /// Returns a function that parses rows while the storage still reads others. It returns null for those that cannot be read.
    /// </summary>
    public static Func<string, StoredRow, object?> NewParser()
    {
        var shared = new SharedJobs();
        var schemas = Schemas.All.ToDictionary(schema => schema.StorageName);
        return (table, row) => schemas[table].TryParse(row, shared);
    }

    /// <summary>Creates the snapshot.</summary>
    /// <exception cref="StorageException">A row cannot be read. The message names it.</exception>
    public static Snapshot ToSnapshot(StoredState stored)
    {
        var shared = new SharedJobs();
        var tables = new TableSet(schema =>
            schema.Load(stored, shared) is var table && table.Count == 0 && NeverEmpty.Contains(schema)
                ? FreshState.Tables[schema]
                : table);
        SharedValues.Clear();
        SampleMap.Clear();
        return new()
        {
            Index = stored.RaftIndex,
            Identity = WholeState.ToIdentity(stored),
            Tables = tables,
            PluginsIndex = IndexOf(stored, Snapshot.PluginsName),
            Acl = AclState.Of(tables, IndexOf(stored, AclState.BootstrapName)),
        };
    }

    public static Table<TKey, T> ToTable<TKey, T>(TableSchema<TKey, T> schema, StoredState stored, SharedJobs shared)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        // Building a tree needs code that is compiled at the start for each type of key, and most tables are empty.
        var rows = stored.Tables[schema.StorageName].Count == 0
            ? SortedTree<TKey, Row<T>>.Empty
            : SortedTree<TKey, Row<T>>.FromSorted(ParseAll(schema, stored, shared));
        return schema.TableOf(rows, IndexOf(stored, schema.StorageName));
    }

    private static ulong IndexOf(StoredState stored, string table) =>
        stored.TableIndexes.FirstOrDefault(index => index.Table == table).Index;

    private static KeyValuePair<TKey, Row<T>>[] ParseAll<TKey, T>(TableSchema<TKey, T> schema, StoredState stored, SharedJobs shared)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        // The stored order is the order of the keys, and each row is compared with its own key. Only the namespace of a variable can
        // contain spaces.
        var rows = stored.Tables[schema.StorageName];
        var parsed = new KeyValuePair<TKey, Row<T>>[rows.Count];
        for (var i = 0; i < parsed.Length; i++)
        {
            parsed[i] = rows[i].Record is KeyValuePair<TKey, Row<T>> done ? done : ParseOrThrow(schema, rows[i], stored.Source, shared);
        }

        if (!IsSorted(parsed))
        {
            Array.Sort(parsed, static (a, b) => a.Key.CompareTo(b.Key));
        }

        return parsed;
    }

    private static bool IsSorted<TKey, T>(KeyValuePair<TKey, T>[] rows)
        where TKey : struct, IComparable<TKey>
    {
        for (var i = 1; i < rows.Length; i++)
        {
            if (rows[i - 1].Key.CompareTo(rows[i].Key) > 0)
            {
                return false;
            }
        }

        return true;
    }

    /// <exception cref="StorageException">The row cannot be read.</exception>
    private static KeyValuePair<TKey, Row<T>> ParseOrThrow<TKey, T>(
        TableSchema<TKey, T> schema, StoredRow row, string source, SharedJobs shared)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        try
        {
            return schema.Parse(row, shared);
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            throw StorageFailures.Damaged(
                source,
                $"the row {schema.StorageName}/{row.Key} cannot be read ({error.Message.TrimEnd('.')})",
                error);
        }
    }
}
