using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>
/// Changes a table during a write. It contains the changes made so far, can undo those of one write, and collects those of the batch.
/// </summary>
internal sealed class TableEditor<TKey, T> : ITableEditor
    where TKey : struct, IComparable<TKey>
    where T : class
{
    private readonly TableSchema<TKey, T> _schema;
    private readonly SortedTreeEditor<TKey, Row<T>> _rows;
    private readonly Table<TKey, T> _before;
    private readonly List<(TKey Key, Row<T>? Previous, Row<T>? Next, ulong? Index, bool IsFirst)> _undo = [];
    private readonly HashSet<TKey> _changed = [];
    private ISecondaryIndexEditor<TKey, T>[]? _secondaryIndexes;
    private ulong _index;
    private ulong _indexAtCheckpoint;

    public TableEditor(TableSchema<TKey, T> schema, Table<TKey, T> table)
    {
        _schema = schema;
        _rows = table.Rows.Edit();
        _before = table;
        _index = _indexAtCheckpoint = table.Index;
    }

    public int Count => _rows.Count;

    /// <summary>Gets the index of the table's last change.</summary>
    public ulong Index => _index;

    public bool IsChanged => _changed.Count > 0 || _index != _before.Index;

    /// <summary>Gets the keys of the rows that the batch has changed so far.</summary>
    public IReadOnlyCollection<TKey> ChangedKeys => _changed;

    public T? Find(TKey key) => _rows.Find(key)?.Record;

    public void Put(T record, ulong index)
    {
        Change(_schema.KeyOf(record), _schema.RowOf(record), index);
        _index = index;
    }

    /// <summary>
    /// Stores a record without changing the index of the table. Nomad: a node pool that the registration of a node creates does not change
    /// the index of the node pools.
    /// </summary>
    public void PutQuietly(T record) => Change(_schema.KeyOf(record), _schema.RowOf(record), index: 0);

    /// <summary>Stores a record that differs only in members which no response shows. That is not one of the <see cref="Edits"/>.</summary>
    public void PutHidden(T record) => Change(_schema.KeyOf(record), _schema.RowOf(record), index: null);

    public void Remove(TKey key, ulong index)
    {
        Change(key, null, index);
        _index = index;
    }

    /// <summary>Changes the index of the table without changing a row.</summary>
    public void MoveIndex(ulong index) => _index = index;

    /// <summary>Gets the current rows.</summary>
    public SortedTree<TKey, Row<T>> Rows() => _rows.ToTree();

    /// <summary>Gets the current rows of a secondary index.</summary>
    public IIndexedRows<TKey, T> IndexedRows(ISecondaryIndex<TKey, T> secondary)
    {
        foreach (var editor in _secondaryIndexes ?? [])
        {
            if (ReferenceEquals(editor.Definition, secondary))
            {
                return editor.ToRows();
            }
        }

        return _before.IndexedRows(secondary);
    }

    /// <summary>The table as it was, itself, if nothing changed: what is made of it can be kept.</summary>
    public ITable ToTable() => IsChanged
        ? new Table<TKey, T>(_rows.ToTree(), _index)
        {
            SecondaryIndexes = _secondaryIndexes is null
                ? _before.SecondaryIndexes
                : Array.ConvertAll(_secondaryIndexes, one => one.ToRows()),
        }
        : _before;

    /// <summary>Gets each changed row before the batch and now. A row that did not exist or was removed is null.</summary>
    public IEnumerable<(T? Before, T? After)> Changes() => _changed.Select(key => (_before.Find(key)?.Record, _rows.Find(key)?.Record));

    /// <summary>Gets the changes of the current write in their order.</summary>
    public IReadOnlyList<RowEdit<T>> Edits() => _undo
        .FindAll(static edit => edit.Index is not null)
        .ConvertAll(static edit => new RowEdit<T>(edit.Previous?.Record, edit.Next?.Record, edit.Index.GetValueOrDefault()));

    public void Checkpoint()
    {
        _undo.Clear();
        _indexAtCheckpoint = _index;
    }

    public void Rollback()
    {
        for (var i = _undo.Count - 1; i >= 0; i--)
        {
            var change = _undo[i];
            Set(change.Key, change.Previous);
            if (change.IsFirst)
            {
                _changed.Remove(change.Key);
            }
        }

        _undo.Clear();
        _index = _indexAtCheckpoint;
    }

    public void CollectChanges(ChangeSet changes)
    {
        foreach (var key in _changed)
        {
            var row = _rows.Find(key);
            changes.Add(_schema, key, row);
            foreach (var member in _schema.Watched)
            {
                changes.AddWatched(_schema.Table, _before.Find(key), row, member);
            }
        }

        if (_index != _before.Index)
        {
            changes.TableIndexes.Add(new TableIndex(_schema.StorageName, _index));
            if (_changed.Count == 0)
            {
                changes.Watched.Add(new StateChange(_schema.Table, null));
            }
        }
    }

    /// <summary>Changes a row and returns the previous one. Null stands for a row that does not exist.</summary>
    private Row<T>? Set(TKey key, Row<T>? row)
    {
        var previous = row is null ? _rows.Remove(key) : _rows.Set(key, row);
        _secondaryIndexes ??= EditSecondaryIndexes();
        foreach (var secondary in _secondaryIndexes)
        {
            secondary.Update(key, previous, row);
        }

        return previous;
    }

    private ISecondaryIndexEditor<TKey, T>[] EditSecondaryIndexes()
    {
        var editors = new ISecondaryIndexEditor<TKey, T>[_before.SecondaryIndexes.Count];
        for (var i = 0; i < editors.Length; i++)
        {
            editors[i] = _before.SecondaryIndexes[i].Edit();
        }

        return editors;
    }

    private void Change(TKey key, Row<T>? row, ulong? index) => _undo.Add((key, Set(key, row), row, index, _changed.Add(key)));
}

/// <summary>A table while the writer changes it, whatever its records are.</summary>
internal interface ITableEditor : IStateEditor
{
    ITable ToTable();
}

/// <summary>A part of the state while the writer changes it.</summary>
internal interface IStateEditor
{
    bool IsChanged { get; }

    /// <summary>Saves the current state for <see cref="Rollback"/>.</summary>
    void Checkpoint();

    void Rollback();

    /// <summary>Adds the latest version of each changed row.</summary>
    void CollectChanges(ChangeSet changes);
}
