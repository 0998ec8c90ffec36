namespace NomadNodes.State;

/// <summary>
/// A row that differs between two versions of a tree: added if <paramref name="Before"/> is null, removed if <paramref name="After"/> is.
/// </summary>
internal readonly record struct TreeChange<TKey, TRow>(TKey Key, TRow? Before, TRow? After);

/// <summary>Compares two versions of a tree.</summary>
internal static class TreeChanges
{
    /// <summary>
    /// Returns the rows that differ. Leaves that both versions share are skipped, so a small change of a large table takes little time.
    /// </summary>
    public static List<TreeChange<TKey, TRow>> Between<TKey, TRow>(SortedTree<TKey, TRow> before, SortedTree<TKey, TRow> after)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        var changes = new List<TreeChange<TKey, TRow>>();
        if (ReferenceEquals(before, after))
        {
            return changes;
        }

        var onlyBefore = new HashSet<TreeLeaf<TKey, TRow>>(LeavesOf(before));
        var onlyAfter = LeavesOf(after).Where(leaf => !onlyBefore.Remove(leaf)).ToList();
        var old = onlyBefore.SelectMany(RowsOf).ToDictionary();
        foreach (var (key, row) in onlyAfter.SelectMany(RowsOf))
        {
            if (!old.Remove(key, out var known))
            {
                changes.Add(new(key, null, row));
            }
            else if (!ReferenceEquals(known, row))
            {
                changes.Add(new(key, known, row));
            }
        }

        changes.AddRange(old.Select(removed => new TreeChange<TKey, TRow>(removed.Key, removed.Value, null)));
        return changes;
    }

    private static IEnumerable<TreeLeaf<TKey, TRow>> LeavesOf<TKey, TRow>(SortedTree<TKey, TRow> tree)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        for (var at = tree.First(); at.IsValid; at.MoveToNextLeaf())
        {
            yield return at.Leaf;
        }
    }

    private static IEnumerable<KeyValuePair<TKey, TRow>> RowsOf<TKey, TRow>(TreeLeaf<TKey, TRow> leaf)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        for (var i = 0; i < leaf.Count; i++)
        {
            yield return new(leaf.Keys[i], leaf.Rows[i]);
        }
    }
}
