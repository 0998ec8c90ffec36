using NomadNodes.State;

namespace NomadNodes.Tests.State.Trees;

public sealed class TreeChangesTests
{
    [Fact]
    public void Between_FindsAddedReplacedAndRemovedRows()
    {
        var before = SortedTree<TextKey, TestRow>
            .FromSorted(Enumerable.Range(0, 1000).Select(i => KeyValuePair.Create(Key(i), new TestRow(0, 0, 0))));
        var editor = before.Edit();
        editor.Set(Key(5), new TestRow(0, 0, 0));
        editor.Set(Key(2000), new TestRow(0, 0, 0));
        editor.Remove(Key(700));
        var after = editor.ToTree();

        var changes = TreeChanges.Between(before, after).ToDictionary(change => change.Key);

        Assert.Equal([Key(5), Key(700), Key(2000)], changes.Keys.Order());
        Assert.Equal((true, true), (changes[Key(5)].Before is not null, changes[Key(5)].After is not null));
        Assert.Null(changes[Key(2000)].Before);
        Assert.Null(changes[Key(700)].After);
        Assert.Empty(TreeChanges.Between(after, after));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 30)]
    [InlineData(3, 3_000)]
    public void Between_EqualsAComparisonOfAllRows_WhileNodesSplitAndJoin(int seed, int editsPerVersion)
    {
        const int Keys = 2_000;
        var random = new Random(seed);
        var before = SortedTree<TextKey, TestRow>.FromSorted(Enumerable.Range(0, Keys / 2).Select(i => KeyValuePair.Create(Key(i), Row())));
        for (var version = 0; version < 20; version++)
        {
            var editor = before.Edit();
            for (var i = 0; i < editsPerVersion; i++)
            {
                var key = Key(random.Next(Keys));
                _ = random.Next(10) < version % 10 ? editor.Remove(key) : editor.Set(key, Row());
            }

            var after = editor.ToTree();
            var expected = Enumerable.Range(0, Keys).Select(Key)
                .Select(key => new TreeChange<TextKey, TestRow>(key, before.Find(key), after.Find(key)))
                .Where(change => !ReferenceEquals(change.Before, change.After));
            Assert.Equal(expected, TreeChanges.Between(before, after));
            before = after;
        }

        // A leaf has room for few such rows, so the tree has three levels.
        static TestRow Row() => new(0, 0, TreeLimits.LeafWeight / 4);
    }

    private static TextKey Key(int number) => new($"{number:D5}");
}
