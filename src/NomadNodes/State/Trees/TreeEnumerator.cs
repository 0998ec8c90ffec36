namespace NomadNodes.State;

/// <summary>Enumerates the rows of a tree from a cursor, in either direction. A foreach loop allocates nothing.</summary>
internal struct TreeEnumerator<TKey, TRow>(TreeCursor<TKey, TRow> start, bool isDescending)
    where TKey : struct, IComparable<TKey>
    where TRow : class, ITreeRow
{
    private TreeCursor<TKey, TRow> _next = start;

    public TreeEntry<TKey, TRow> Current { get; private set; }

    public readonly TreeEnumerator<TKey, TRow> GetEnumerator() => this;

    public bool MoveNext()
    {
        if (!_next.IsValid)
        {
            return false;
        }

        Current = new(_next.Leaf, _next.Index);
        if (isDescending)
        {
            _next.MovePrevious();
        }
        else
        {
            _next.MoveNext();
        }

        return true;
    }
}

/// <summary>A row of a tree with its position, which lists need to use the stored bytes of the leaf.</summary>
internal readonly struct TreeEntry<TKey, TRow>(TreeLeaf<TKey, TRow> leaf, int index)
    where TKey : struct, IComparable<TKey>
    where TRow : class, ITreeRow
{
    public TreeLeaf<TKey, TRow> Leaf => leaf;

    public int Index => index;

    public TKey Key => leaf.Keys[index];

    public TRow Row => leaf.Rows[index];

    public void Deconstruct(out TKey key, out TRow row) => (key, row) = (Key, Row);
}
