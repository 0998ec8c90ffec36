using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Names the tree types of all tables, so that <c>dotnet publish</c> compiles them ahead. Otherwise, each start would compile about 200
/// of their methods. The server never calls this class. A test checks that no key is missing.
/// </summary>
internal static class Precompiled
{
    public static Type[][] Types() =>
    [
        Table<UuidKey>(),
        Table<TextKey>(),
        Table<JobKey>(),
        Table<VariableKey>(),
        Index<UuidKey, UuidKey>(),
        Index<JobKey, UuidKey>(),
        Index<IndexKey, UuidKey>(),
        Index<JobKey, TextKey>(),
        Index<UuidKey, TextKey>(),
    ];

    // All classes share their code, so any class can stand for the records.
    private static Type[] Table<TKey>()
        where TKey : struct, IComparable<TKey> => [typeof(TableEditor<TKey, object>), .. Tree<TKey>()];

    private static Type[] Index<TGroup, TKey>()
        where TGroup : struct, IComparable<TGroup>
        where TKey : struct, IComparable<TKey> =>
    [
        typeof(SecondaryIndex<TGroup, TKey, object>.Editor),
        typeof(SecondaryIndex<TGroup, TKey, object>.IndexedRows),
        .. Tree<SecondaryKey<TGroup, TKey>>(),
    ];

    private static Type[] Tree<TKey>()
        where TKey : struct, IComparable<TKey> =>
    [
        typeof(SortedTree<TKey, ITreeRow>),
        typeof(SortedTreeEditor<TKey, ITreeRow>),
        typeof(TreeNode<TKey, ITreeRow>),
        typeof(TreeInner<TKey, ITreeRow>),
        typeof(TreeLeaf<TKey, ITreeRow>),
    ];
}
