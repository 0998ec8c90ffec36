using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.State;

/// <summary>
/// An immutable sorted map. It is a B-tree whose versions share all unchanged nodes. Reads need no lock and no allocation.
/// </summary>
/// <remarks>
/// Readers can keep a version as long as they like. The tree finds a lower bound quickly, copies little on a write, and keeps the joined
/// bytes of neighbouring rows. The immutable and frozen collections of .NET do not offer this.
/// </remarks>
internal sealed class SortedTree<TKey, TRow>
    where TKey : struct, IComparable<TKey>
    where TRow : class, ITreeRow
{
    internal SortedTree(TreeNode<TKey, TRow> root, int count)
    {
        Root = root;
        Count = count;
    }

    public static SortedTree<TKey, TRow> Empty { get; } = new(new TreeLeaf<TKey, TRow>(null, [], [], 0), 0);

    public int Count { get; }

    internal TreeNode<TKey, TRow> Root { get; }

    /// <summary>Gets or sets the list of all rows, which the readers of this version share. It is null until one needs it.</summary>
    internal ListPage? WholeList { get; set; }

    /// <summary>Creates a tree.</summary>
    /// <exception cref="ArgumentException">The keys are not in ascending order, or a key is a duplicate.</exception>
    public static SortedTree<TKey, TRow> FromSorted(IEnumerable<KeyValuePair<TKey, TRow>> rows) =>
        new TreeBuilder<TKey, TRow>().Build(rows);

    /// <summary>Begins a batch of changes. This version does not change.</summary>
    public SortedTreeEditor<TKey, TRow> Edit() => new(this);

    public TRow? Find(TKey key) => LeafOf(key).Find(key);

    public TreeEnumerator<TKey, TRow> GetEnumerator() => First().Ascending();

    /// <summary>Gets the leaves in the order of their keys. None is empty.</summary>
    public IEnumerable<TreeLeaf<TKey, TRow>> Leaves()
    {
        for (var at = First(); at.IsValid; at.MoveToNextLeaf())
        {
            yield return at.Leaf;
        }
    }

    /// <summary>Gets a cursor at the lowest key.</summary>
    public TreeCursor<TKey, TRow> First() => AtStartOf(FirstLeaf(Root));

    /// <summary>Gets a cursor at the highest key.</summary>
    public TreeCursor<TKey, TRow> Last() => AtEndOf(LastLeaf(Root));

    /// <summary>Gets a cursor at the lowest key that is not less than <paramref name="key"/>.</summary>
    public TreeCursor<TKey, TRow> LowerBound(TKey key)
    {
        var leaf = LeafOf(key);
        var at = leaf.IndexOf(key);
        at = at < 0 ? ~at : at;
        return at < leaf.Count ? new(this, leaf, at) : AtStartOf(LeafAfter(key));
    }

    /// <summary>Gets a cursor at the highest key that is not greater than <paramref name="key"/>.</summary>
    public TreeCursor<TKey, TRow> UpperBound(TKey key)
    {
        var leaf = LeafOf(key);
        var at = leaf.IndexOf(key);
        at = at < 0 ? ~at - 1 : at;
        return at >= 0 ? new(this, leaf, at) : AtEndOf(LeafBefore(key));
    }

    internal TreeCursor<TKey, TRow> AtStartOf(TreeLeaf<TKey, TRow>? leaf) => new(this, leaf is { Count: > 0 } ? leaf : null, 0);

    internal TreeCursor<TKey, TRow> AtEndOf(TreeLeaf<TKey, TRow>? leaf) =>
        new(this, leaf is { Count: > 0 } ? leaf : null, (leaf?.Count ?? 1) - 1);

    /// <summary>Gets the next leaf after the one that contains or would contain the key.</summary>
    internal TreeLeaf<TKey, TRow>? LeafAfter(TKey key)
    {
        TreeNode<TKey, TRow>? after = null;
        var node = Root;
        while (node is TreeInner<TKey, TRow> inner)
        {
            var at = inner.IndexOf(key);
            after = at + 1 < inner.Count ? inner.Children[at + 1] : after;
            node = inner.Children[at];
        }

        return after is null ? null : FirstLeaf(after);
    }

    /// <summary>Gets the last leaf before the one that contains or would contain the key.</summary>
    internal TreeLeaf<TKey, TRow>? LeafBefore(TKey key)
    {
        TreeNode<TKey, TRow>? before = null;
        var node = Root;
        while (node is TreeInner<TKey, TRow> inner)
        {
            var at = inner.IndexOf(key);
            before = at > 0 ? inner.Children[at - 1] : before;
            node = inner.Children[at];
        }

        return before is null ? null : LastLeaf(before);
    }

    private static TreeLeaf<TKey, TRow> FirstLeaf(TreeNode<TKey, TRow> node)
    {
        while (node is TreeInner<TKey, TRow> inner)
        {
            node = inner.Children[0];
        }

        return (TreeLeaf<TKey, TRow>)node;
    }

    private static TreeLeaf<TKey, TRow> LastLeaf(TreeNode<TKey, TRow> node)
    {
        while (node is TreeInner<TKey, TRow> inner)
        {
            node = inner.Children[^1];
        }

        return (TreeLeaf<TKey, TRow>)node;
    }

    private TreeLeaf<TKey, TRow> LeafOf(TKey key)
    {
        var node = Root;
        while (node is TreeInner<TKey, TRow> inner)
        {
            node = inner.Children[inner.IndexOf(key)];
        }

        return (TreeLeaf<TKey, TRow>)node;
    }
}

/// <summary>The properties of a row that a tree needs to store the list elements of a leaf together.</summary>
internal interface ITreeRow
{
    /// <summary>Gets the length of the list element in bytes, which never changes. It is 0 for tables without lists.</summary>
    int Weight { get; }

    /// <summary>Gets the list element.</summary>
    ReadOnlyMemory<byte> Element { get; }
}

internal static class TreeLimits
{
    public const int LeafRows = 128;

    /// <summary>
    /// The maximum length of all list elements in a leaf. With the commas, they stay below 85,000 bytes, where the large-object heap
    /// begins.
    /// </summary>
    public const int LeafWeight = 64 * 1024;

    public const int Children = 64;

    /// <summary>Gets the limit for a new tree. Its nodes have free space, so that the first changes do not split many of them.</summary>
    public static int WithRoom(int limit) => limit / 8 * 7;
}

/// <summary>
/// A position in one version of a tree. Read the rows from it with <c>foreach (var (key, row) in tree.LowerBound(first).Ascending())</c>.
/// Moving to another leaf requires one search from the root.
/// </summary>
internal struct TreeCursor<TKey, TRow>
    where TKey : struct, IComparable<TKey>
    where TRow : class, ITreeRow
{
    private readonly SortedTree<TKey, TRow> _tree;

    internal TreeCursor(SortedTree<TKey, TRow> tree, TreeLeaf<TKey, TRow>? leaf, int index)
    {
        _tree = tree;
        Leaf = leaf;
        Index = index;
    }

    /// <summary>Gets the current leaf, or null before the first and after the last row.</summary>
    public TreeLeaf<TKey, TRow>? Leaf { get; private set; }

    /// <summary>Gets the position of the row in <see cref="Leaf"/>.</summary>
    public int Index { get; private set; }

    [MemberNotNullWhen(true, nameof(Leaf))]
    public readonly bool IsValid => Leaf is not null;

    /// <summary>Gets the key of the current row.</summary>
    /// <exception cref="InvalidOperationException">There is no current row.</exception>
    public readonly TKey Key => Here.Keys[Index];

    /// <summary>Gets the current row.</summary>
    /// <exception cref="InvalidOperationException">There is no current row.</exception>
    public readonly TRow Row => Here.Rows[Index];

    private readonly TreeLeaf<TKey, TRow> Here => Leaf ?? throw new InvalidOperationException("The cursor is past the end of the tree.");

    /// <summary>Gets the current row and those after it.</summary>
    public readonly TreeEnumerator<TKey, TRow> Ascending() => Enumerate(isDescending: false);

    /// <summary>Gets the current row and those before it.</summary>
    public readonly TreeEnumerator<TKey, TRow> Descending() => Enumerate(isDescending: true);

    public readonly TreeEnumerator<TKey, TRow> Enumerate(bool isDescending) => new(this, isDescending);

    public void MoveNext()
    {
        if (++Index >= Here.Count)
        {
            MoveToNextLeaf();
        }
    }

    public void MovePrevious()
    {
        var leaf = Here;
        if (--Index < 0)
        {
            this = _tree.AtEndOf(_tree.LeafBefore(leaf.Keys[0]));
        }
    }

    /// <summary>Moves to the first row of the next leaf.</summary>
    public void MoveToNextLeaf() => this = _tree.AtStartOf(_tree.LeafAfter(Here.Keys[^1]));
}
