using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>Creates the snapshot from storage.</summary>
internal sealed class SnapshotLoader(StoredState stored)
{
    // These tables always have a row, except in a state that was saved before the table existed.
    private static readonly ITableSchema[] NeverEmpty = [Schemas.Namespaces, Schemas.SchedulerConfig, Schemas.AutopilotConfig];

    private readonly SharedJobs _jobs = new();
    private readonly SharedValues _values = new();

    /// <summary>Creates the snapshot.</summary>
    /// <exception cref="StorageException">A row cannot be read. The message names it.</exception>
    public Snapshot ToSnapshot()
    {
        var tables = new TableSet(schema =>
            schema.Load(this) is var table && table.Count == 0 && NeverEmpty.Contains(schema) ? FreshState.Tables[schema] : table);
        return new()
        {
            Index = stored.RaftIndex,
            Identity = WholeState.ToIdentity(stored),
            Tables = tables,
            PluginsIndex = IndexOf(Snapshot.PluginsName),
            Acl = AclState.Of(tables, IndexOf(AclState.BootstrapName)),
        };
    }

    public Table<TKey, T> ToTable<TKey, T>(TableSchema<TKey, T> schema)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        List<KeyValuePair<TKey, Row<T>>> rows = [];
        foreach (var row in stored.Tables[schema.StorageName])
        {
            rows.Add(Parse(schema, row));
        }

        return schema.TableOf(rows.Count == 0 ? SortedTree<TKey, Row<T>>.Empty : ToTree(rows), IndexOf(schema.StorageName));
    }

    // The order of the stored texts is not always that of the keys, because the namespace of a variable can contain spaces.
    private static SortedTree<TKey, Row<T>> ToTree<TKey, T>(List<KeyValuePair<TKey, Row<T>>> rows)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        rows.Sort(static (a, b) => a.Key.CompareTo(b.Key));
        return SortedTree<TKey, Row<T>>.FromSorted(rows);
    }

    private ulong IndexOf(string table) => stored.TableIndexes.FirstOrDefault(index => index.Table == table).Index;

    private KeyValuePair<TKey, Row<T>> Parse<TKey, T>(TableSchema<TKey, T> schema, StoredRow row)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        try
        {
            return schema.Parse(row, _jobs, _values);
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            throw StorageFailures.Damaged(
                stored.Source, $"the row {schema.StorageName}/{row.Key} cannot be read ({error.Message.TrimEnd('.')})", error);
        }
    }
}
