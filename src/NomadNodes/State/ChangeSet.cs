using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>The changes of one batch: rows for storage and notifications for watches.</summary>
/// <param name="forStorage">Whether the rows are saved. If not, they are not collected.</param>
internal sealed class ChangeSet(bool forStorage)
{
    private readonly List<PendingRow> _rows = [];

    /// <summary>
    /// Gets the rows in the order of their keys, so that SQLite changes each page of an index only for a short time. They are serialized
    /// one by one, so that the documents of a large batch are never all in memory.
    /// </summary>
    public IEnumerable<RowChange> Rows
    {
        get
        {
            _rows.Sort(static (a, b) => a.Table == b.Table ? string.CompareOrdinal(a.Key, b.Key) : (int)a.Table - (int)b.Table);
            return _rows.Select(static row => row.Serialize());
        }
    }

    public List<TableIndex> TableIndexes { get; } = [];

    public List<StateChange> Watched { get; } = [];

    /// <summary>Adds a change of a row.</summary>
    /// <param name="schema">The schema of the table.</param>
    /// <param name="key">The key of the row.</param>
    /// <param name="row">The row, or null if it was removed.</param>
    public void Add<TKey, T>(TableSchema<TKey, T> schema, TKey key, Row<T>? row)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        var text = schema.KeyText(key);
        if (forStorage)
        {
            _rows.Add(new(schema.Table, text, () => row is null ? schema.ToRemoval(key) : schema.ToRowChange(row.Record)));
        }

        Watched.Add(new StateChange(schema.Table, text));
    }

    /// <summary>Notifies the watches on a member of the row, for its old and its new value.</summary>
    public void AddWatched<T>(StateTable table, Row<T>? before, Row<T>? after, WatchedMember<T> member)
        where T : class
    {
        var old = before is null ? null : member.TextOf(before.Record);
        var now = after is null ? null : member.TextOf(after.Record);
        if (old is not null)
        {
            Watched.Add(new StateChange(table, old, member.Space));
        }

        if (now is not null && now != old)
        {
            Watched.Add(new StateChange(table, now, member.Space));
        }
    }

    private sealed record PendingRow(StateTable Table, string Key, Func<RowChange> Serialize);
}
