using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

public sealed class EarlySyncTests
{
    private static readonly byte[] Half = new byte[EarlySync.Interval / 2];

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    public void Rows_AreTheSame_AndOnlyLargeBatchesAreSynced(int count, int expectedSyncs)
    {
        var syncs = 0;

        var rows = EarlySync.During(Rows(count), () => Interlocked.Increment(ref syncs)).ToList();

        Assert.Equal(Rows(count), rows);
        Assert.Equal(expectedSyncs, syncs);
    }

    [Fact]
    public void Rows_DoNotWaitForASync_ButTheirEndDoes()
    {
        using var disk = new ManualResetEventSlim();
        var synced = 0;
        using var rows = EarlySync.During(Rows(10), () =>
        {
            disk.Wait(Timeouts.Long);
            Interlocked.Increment(ref synced);
        }).GetEnumerator();

        Assert.All(Enumerable.Range(0, 10), _ => Assert.True(rows.MoveNext()));
        Assert.Equal(0, synced);
        disk.Set();

        Assert.False(rows.MoveNext());
        Assert.NotEqual(0, synced);
    }

    [Fact]
    public void FailedSync_IsLeftToTheCommit() =>
        Assert.Equal(Rows(5), EarlySync.During(Rows(5), () => throw new IOException("The disk has failed.")).ToList());

    [Fact]
    public void LargeBatch_IsSavedWhole()
    {
        using var directory = new StorageDirectory();
        using (var storage = directory.Open(options => options with { Synchronous = Durability.Full }))
        {
            storage.Save(Batch.Of(1, [.. Rows(5)]));
        }

        Assert.Equal(Enumerable.Repeat(Half.Length, 5), directory.Reload().Tables[StateTables.Nodes].Select(row => row.Document.Length));
    }

    private static IEnumerable<RowChange> Rows(int count) =>
        Enumerable.Range(0, count).Select(i => new RowChange(StateTables.Nodes, $"{i}", 1, 1, Half));
}
