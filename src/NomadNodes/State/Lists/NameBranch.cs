using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Finds the prefix to watch for a reader whose key or prefix matches no row. Nomad: tables are radix trees, and the reader watches the
/// nearest node of the tree, so changes of similar keys wake it, too. <see cref="RadixBranch"/> does the same for keys of a fixed length.
/// </summary>
internal static class NameBranch
{
    // A text that is greater than every possible continuation of a name.
    private const string Last = "\U0010FFFF";

    /// <summary>Gets the part of the prefix to watch. It is empty for the whole table.</summary>
    public static string WatchedPart<T>(SortedTree<TextKey, Row<T>> rows, string prefix)
        where T : class => WatchedPart(rows, prefix, static text => new TextKey(text), static key => key.Text);

    /// <summary>
    /// Gets the prefix to watch for a name that does not exist. Nomad: a name ends with a null byte, so no other name begins with it.
    /// </summary>
    public static string WatchedPartOfMissing<T>(SortedTree<TextKey, Row<T>> rows, string name)
        where T : class => WatchedPart(rows, name + '\0');

    /// <summary>Gets the prefix to watch for a job that does not exist or has no rows in the table.</summary>
    public static string WatchedPartOfMissing<T>(SortedTree<JobKey, Row<T>> rows, JobKey job)
        where T : class => WatchedPart(rows, $"{job}\0", JobKey.Parse, static key => key.ToString());

    /// <inheritdoc cref="WatchedPartOfMissing{T}(SortedTree{JobKey, Row{T}}, JobKey)"/>
    public static string WatchedPartOfMissing<T>(SortedTree<SecondaryKey<JobKey, UuidKey>, Row<T>> rows, JobKey job)
        where T : class =>
        WatchedPart(
            rows,
            $"{job}\0",
            static text => new SecondaryKey<JobKey, UuidKey>(JobKey.Parse(text), default),
            static key => key.Group.ToString());

    /// <summary>Gets the prefix to watch for the beginning of an ID whose groups have no rows in the table.</summary>
    public static string WatchedPartOfMissing<T>(SortedTree<SecondaryKey<UuidKey, UuidKey>, Row<T>> rows, string idPrefix)
        where T : class => WatchedPart(
            rows,
            idPrefix,
            static text => new SecondaryKey<UuidKey, UuidKey>(
                text.EndsWith(Last, StringComparison.Ordinal)
                    ? UuidTextRange.Of(text[..^Last.Length])!.Value.Last
                    : UuidTextRange.Of(text)!.Value.First,
                default),
            static key => key.Group.ToString());

    private static string WatchedPart<TKey, TRow>(
        SortedTree<TKey, TRow> rows, string prefix, Func<string, TKey> keyOf, Func<TKey, string> textOf)
        where TKey : struct, IComparable<TKey>
        where TRow : class, ITreeRow
    {
        var from = keyOf(prefix);
        var shared = Math.Max(Shared(rows.LowerBound(from)), Shared(rows.UpperBound(from)));
        if (shared == 0 || shared == prefix.Length)
        {
            return prefix[..shared];
        }

        // All keys with this common prefix are below the same edge of the radix tree.
        var branch = prefix[..shared];
        var before = rows.LowerBound(keyOf(branch));
        before.MovePrevious();
        return prefix[..(1 + Math.Max(Shared(before), Shared(rows.LowerBound(keyOf(branch + Last)))))];

        int Shared(TreeCursor<TKey, TRow> at) => at.IsValid ? prefix.AsSpan().CommonPrefixLength(textOf(at.Key)) : 0;
    }
}
