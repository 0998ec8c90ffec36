using System.Collections;

namespace NomadNodes.State;

/// <summary>
/// A secondary index, which keeps the rows of a table in groups. It is another persistent tree of the same rows, so one scan reads a group
/// or a range of groups, and lists can use its leaves.
/// </summary>
internal sealed class SecondaryIndex<TGroup, TKey, T> : ISecondaryIndex<TKey, T>
    where TGroup : struct, IComparable<TGroup>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    private readonly Func<T, TGroup?> _groupOf;
    private readonly IndexedRows _empty;

    /// <summary>Creates an index.</summary>
    /// <param name="groupOf">Gets the group of a record, or null if it belongs to none.</param>
    public SecondaryIndex(Func<T, TGroup?> groupOf)
    {
        _groupOf = groupOf;
        _empty = new IndexedRows(this, SortedTree<SecondaryKey<TGroup, TKey>, Row<T>>.Empty);
    }

    public SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> Rows(Table<TKey, T> table) => Rows(table.IndexedRows(this));

    /// <summary>Gets the rows with the changes that the writer has made so far.</summary>
    public SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> Rows(TableEditor<TKey, T> table) => Rows(table.IndexedRows(this));

    public RowGroup<TGroup, TKey, T> Group(Table<TKey, T> table, TGroup group) => new(Rows(table), group);

    /// <summary>Gets a group with the changes that the writer has made so far. Later changes are not visible to an enumeration.</summary>
    public RowGroup<TGroup, TKey, T> Group(TableEditor<TKey, T> table, TGroup group) => new(Rows(table), group);

    public IIndexedRows<TKey, T> Of(SortedTree<TKey, Row<T>> rows) => rows.Count == 0 ? _empty : Build(rows);

    private IndexedRows Build(SortedTree<TKey, Row<T>> rows)
    {
        var entries = new List<KeyValuePair<SecondaryKey<TGroup, TKey>, Row<T>>>(rows.Count);
        foreach (var (key, row) in rows)
        {
            if (_groupOf(row.Record) is { } group)
            {
                entries.Add(new(new(group, key), row));
            }
        }

        entries.Sort(static (a, b) => a.Key.CompareTo(b.Key));
        return new IndexedRows(this, SortedTree<SecondaryKey<TGroup, TKey>, Row<T>>.FromSorted(entries));
    }

    private static SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> Rows(IIndexedRows<TKey, T> rows) => ((IndexedRows)rows).Tree;

    private TGroup? GroupOf(Row<T>? row) => row is null ? null : _groupOf(row.Record);

    internal sealed class IndexedRows(SecondaryIndex<TGroup, TKey, T> secondary, SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> tree)
        : IIndexedRows<TKey, T>
    {
        public ISecondaryIndex<TKey, T> Definition => secondary;

        public SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> Tree => tree;

        public ISecondaryIndexEditor<TKey, T> Edit() => new Editor(secondary, this);
    }

    internal sealed class Editor(SecondaryIndex<TGroup, TKey, T> secondary, IndexedRows rows) : ISecondaryIndexEditor<TKey, T>
    {
        private readonly SortedTreeEditor<SecondaryKey<TGroup, TKey>, Row<T>> _tree = rows.Tree.Edit();
        private IndexedRows _rows = rows;

        public ISecondaryIndex<TKey, T> Definition => secondary;

        public void Update(TKey key, Row<T>? before, Row<T>? after)
        {
            var old = secondary.GroupOf(before);
            var now = secondary.GroupOf(after);
            if (old is { } left && !(now is { } same && left.CompareTo(same) == 0))
            {
                _tree.Remove(new(left, key));
            }

            if (now is { } group)
            {
                _tree.Set(new(group, key), after!);
            }
        }

        public IIndexedRows<TKey, T> ToRows()
        {
            var tree = _tree.ToTree();
            return ReferenceEquals(tree, _rows.Tree) ? _rows : _rows = new IndexedRows(secondary, tree);
        }
    }
}

/// <summary>A secondary index that the schema of a table declares.</summary>
internal interface ISecondaryIndex<TKey, T>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    /// <summary>Creates the index for all rows of a table.</summary>
    IIndexedRows<TKey, T> Of(SortedTree<TKey, Row<T>> rows);
}

/// <summary>Changes a secondary index together with its table.</summary>
internal interface ISecondaryIndexEditor<TKey, T>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    ISecondaryIndex<TKey, T> Definition { get; }

    /// <summary>Applies a change of the table.</summary>
    /// <param name="key">The key of both rows.</param>
    /// <param name="before">The row before the change, or null.</param>
    /// <param name="after">The row after the change, or null.</param>
    void Update(TKey key, Row<T>? before, Row<T>? after);

    /// <summary>Gets the current rows. The editor can still be used afterwards.</summary>
    IIndexedRows<TKey, T> ToRows();
}

/// <summary>One version of a secondary index. It is immutable.</summary>
internal interface IIndexedRows<TKey, T>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    ISecondaryIndex<TKey, T> Definition { get; }

    ISecondaryIndexEditor<TKey, T> Edit();
}

/// <summary>The key of a row in a secondary index. Rows are ordered by group and then by their key in the table.</summary>
internal readonly record struct SecondaryKey<TGroup, TKey>(TGroup Group, TKey Key) : IComparable<SecondaryKey<TGroup, TKey>>
    where TGroup : struct, IComparable<TGroup>
    where TKey : struct, IComparable<TKey>
{
    public int CompareTo(SecondaryKey<TGroup, TKey> other)
    {
        var secondary = Group.CompareTo(other.Group);
        return secondary != 0 ? secondary : Key.CompareTo(other.Key);
    }
}

/// <summary>The records of a group, ordered by the keys of the table. A foreach loop allocates nothing.</summary>
/// <param name="rows">The rows of the index. The default value must be the lowest key.</param>
internal readonly struct RowGroup<TGroup, TKey, T>(SortedTree<SecondaryKey<TGroup, TKey>, Row<T>> rows, TGroup group) : IEnumerable<T>
    where TGroup : struct, IComparable<TGroup>
    where TKey : struct, IComparable<TKey>
    where T : class
{
    public bool IsEmpty => !GetEnumerator().MoveNext();

    public Enumerator GetEnumerator() => new(rows.LowerBound(new(group, default)), group);

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Enumerates the records of the group.</summary>
    internal struct Enumerator(TreeCursor<SecondaryKey<TGroup, TKey>, Row<T>> start, TGroup group) : IEnumerator<T>
    {
        private TreeCursor<SecondaryKey<TGroup, TKey>, Row<T>> _at = start;
        private bool _hasStarted;

        /// <summary>Gets the leaf with the current row, for lists that use the stored bytes of leaves.</summary>
        /// <exception cref="InvalidOperationException">There is no current row.</exception>
        public readonly TreeLeaf<SecondaryKey<TGroup, TKey>, Row<T>> Leaf =>
            _at.Leaf ?? throw new InvalidOperationException("The enumeration is not at a row.");

        /// <summary>Gets the position of the current row in <see cref="Leaf"/>.</summary>
        public readonly int Index => _at.Index;

        public readonly T Current => _at.Row.Record;

        readonly object IEnumerator.Current => Current;

        public bool MoveNext()
        {
            if (_hasStarted && _at.IsValid)
            {
                _at.MoveNext();
            }

            _hasStarted = true;
            return _at.IsValid && _at.Key.Group.CompareTo(group) == 0;
        }

        public void Reset() => throw new NotSupportedException();

        public readonly void Dispose()
        {
        }
    }
}
