using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The options of a read.</summary>
/// <param name="Index">The index to wait for. If it is greater than 0, the read waits until the result has a higher index.</param>
/// <param name="Wait">The maximum time to wait. Zero and negative values stand for the default.</param>
internal readonly record struct ReadOptions(ulong Index, TimeSpan Wait)
{
    /// <summary>
    /// Gets the request target, which identifies a reader that waits. Null hides the reader from
    /// <see cref="BlockedReaders.WaitForReadersAsync"/>.
    /// </summary>
    public string? Target { get; init; }

    /// <summary>Gets the timestamp from which the wait counts, or null if it counts from the first run of the query.</summary>
    public long? Arrival { get; init; }

    /// <summary>
    /// Gets the permissions of the caller. Objects in namespaces that the caller may not read are left out. Null stands for a caller who
    /// may read everything.
    /// </summary>
    public Permissions? Permissions { get; init; }

    public bool Shows(string ns, NamespaceCapability capability) =>
        Permissions is null || Permissions.Allow(Permission.Namespace(ns, capability));

    /// <summary>Adds the permissions of the caller to a filter.</summary>
    public RowFilter<T> Narrow<T>(RowFilter<T> filter, Func<T, string> namespaceOf, NamespaceCapability capability) =>
        Permissions is { } permissions
            ? filter.And(record => permissions.Allow(Permission.Namespace(namespaceOf(record), capability)))
            : filter;
}

/// <summary>The options of a page.</summary>
/// <param name="PerPage">
/// The page size. 0 means all rows. With a negative number, the page is empty and has only the token of the first matching row.
/// </param>
/// <param name="NextToken">
/// The token of the first row in the page. The row does not have to exist. An empty token stands for the first page.
/// </param>
/// <param name="Reverse">Whether the comparison with the token is reversed. The caller must also reverse the order of the rows.</param>
internal readonly record struct ListOptions(int PerPage, string NextToken, bool Reverse)
{
    public bool IsWhole => PerPage == 0 && NextToken.Length == 0;
}

/// <summary>
/// Finds a row of a table. Nomad: if the row exists, only its changes wake the reader. Otherwise, changes of similar keys do, too.
/// </summary>
/// <param name="schema">The schema of the table.</param>
/// <param name="tableOf">Gets the table from a snapshot.</param>
/// <param name="key">The key, or null for a valid text that cannot be a key.</param>
/// <param name="rewrite">Writes the record, or returns null if the response is the JSON of its row.</param>
internal sealed class RowQuery<TKey, T>(
    StateStore store, TableSchema<TKey, T> schema, Func<Snapshot, Table<TKey, T>> tableOf, TKey? key, Func<T, byte[]?>? rewrite = null)
    : IBlockingQuery<RowResult>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    public void Watch(ref WatchSet keys)
    {
        if (key is not { } known)
        {
            keys.Add(WatchKey.Whole(schema.Table));
            return;
        }

        var table = tableOf(store.Current);
        keys.Add(schema.BranchOf is { } branchOf && table.Find(known) is null
            ? WatchKey.Prefix(schema.Table, branchOf(table.Rows, known))
            : WatchKey.Exact(schema.Table, schema.KeyText(known)));
    }

    public RowResult Run()
    {
        var table = tableOf(store.Current);
        if (key is not { } known || table.Find(known) is not { } row)
        {
            return new(table.Index, null);
        }

        var index = schema.IndexesOf(row.Record).Modify;
        return rewrite?.Invoke(row.Record) is { } json ? new(index, json) : new(index, null, row);
    }

    public ulong IndexOf(RowResult response) => response.Index;
}
