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

    private static TextKey Key(int number) => new($"{number:D5}");
}
