namespace NomadNodes.State;

/// <summary>Converts between tables and lists of records.</summary>
internal static class Tables
{
    /// <summary>Creates a table.</summary>
    /// <param name="schema">The schema of the table.</param>
    /// <param name="records">The records in any order. Each key must be unique.</param>
    /// <param name="index">The last index of the table.</param>
    /// <exception cref="ArgumentException">Two records have the same key.</exception>
    public static Table<TKey, T> Of<TKey, T>(TableSchema<TKey, T> schema, IReadOnlyList<T> records, ulong index)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        var rows = new KeyValuePair<TKey, Row<T>>[records.Count];
        Parallel.For(0, rows.Length, i => rows[i] = new(schema.KeyOf(records[i]), schema.RowOf(records[i])));
        Array.Sort(rows, static (a, b) => a.Key.CompareTo(b.Key));
        return schema.TableOf(SortedTree<TKey, Row<T>>.FromSorted(rows), index);
    }

    /// <summary>Gets the records in the order of their keys.</summary>
    public static IReadOnlyList<T> RecordsOf<TKey, T>(Table<TKey, T> table)
        where TKey : struct, IComparable<TKey>
        where T : class => [.. table.Rows.Records()];

    /// <summary>Enumerates the records of a table or secondary index in the order of their keys.</summary>
    public static IEnumerable<T> Records<TKey, T>(this SortedTree<TKey, Row<T>> rows)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        foreach (var entry in rows)
        {
            yield return entry.Row.Record;
        }
    }
}
