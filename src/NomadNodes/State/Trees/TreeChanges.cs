namespace NomadNodes.State;

/// <summary>
/// A row that differs between two versions of a tree: added if <paramref name="Before"/> is null, removed if <paramref name="After"/> is.
/// </summary>
internal readonly record struct TreeChange<TKey, TRow>(TKey Key, TRow? Before, TRow? After);

/// <summary>Compares two versions of a tree.</summary>
internal static class TreeChanges
{
    /// <summary>
    /// Returns the rows that differ, in key order. Subtrees that both versions share are skipped, so a small change of a large table
    /// takes little time.
    /// </summary>
    public static List<TreeChange<TKey, TRow>> Between<TKey, TRow>(SortedTree<TKey, TRow> before, SortedTree<TKey, TRow> after)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        var changes = new List<TreeChange<TKey, TRow>>();
        Compare(before.Root, after.Root, changes);
        return changes;
    }

    private static void Compare<TKey, TRow>(TreeNode<TKey, TRow> before, TreeNode<TKey, TRow> after, List<TreeChange<TKey, TRow>> changes)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        if (ReferenceEquals(before, after))
        {
            return;
        }

        // A copy shares the separators until a child is added or removed, so its children have the same ranges of keys.
        if (before is TreeInner<TKey, TRow> old && after is TreeInner<TKey, TRow> current && old.Separators == current.Separators)
        {
            for (var i = 0; i < old.Count; i++)
            {
                Compare(old.Children[i], current.Children[i], changes);
            }
        }
        else
        {
            Merge(FirstOf(before), FirstOf(after), changes);
        }

        static TreeCursor<TKey, TRow> FirstOf(TreeNode<TKey, TRow> node) => new SortedTree<TKey, TRow>(node, count: 0).First();
    }

    private static void Merge<TKey, TRow>(TreeCursor<TKey, TRow> old, TreeCursor<TKey, TRow> current, List<TreeChange<TKey, TRow>> changes)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        while (old.IsValid || current.IsValid)
        {
            if (ReferenceEquals(old.Leaf, current.Leaf))
            {
                old.MoveToNextLeaf();
                current.MoveToNextLeaf();
                continue;
            }

            var order = !old.IsValid ? 1 : !current.IsValid ? -1 : old.Key.CompareTo(current.Key);
            TreeChange<TKey, TRow> change = order switch
            {
                < 0 => new(old.Key, Before: old.Row, After: null),
                0 => new(old.Key, Before: old.Row, After: current.Row),
                > 0 => new(current.Key, Before: null, After: current.Row),
            };
            if (!ReferenceEquals(change.Before, change.After))
            {
                changes.Add(change);
            }

            if (order <= 0)
            {
                old.MoveNext();
            }

            if (order >= 0)
            {
                current.MoveNext();
            }
        }
    }
}
