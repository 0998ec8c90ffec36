using NomadNodes.State;

namespace NomadNodes.Tests.State;

public sealed class ReadAheadTests
{
    private const int PieceSize = 4;

    private int _created;

    [Theory]
    [InlineData(0)]
    [InlineData(PieceSize)]
    [InlineData(PieceSize + 1)]
    [InlineData(1_000)]
    public void Items_AreCreatedOnce_InOrder_AndAtMostOnePieceAhead(int count)
    {
        var used = 0;
        foreach (var item in ReadAhead.Of(Factories(count), PieceSize))
        {
            Assert.Equal(used++, item);
            Assert.InRange(Volatile.Read(ref _created), used, item + (2 * PieceSize));
        }

        Assert.Equal((count, count), (used, _created));
    }

    [Fact]
    public async Task ExceptionOnTheThreadPool_IsThrownForTheCaller()
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var items = ReadAhead.Of([() => 0, Fail], pieceSize: 1).GetEnumerator();
        Assert.True(items.MoveNext());
        await begun.Task;

        Assert.Throws<FormatException>(() => items.MoveNext());

        int Fail()
        {
            begun.SetResult();
            throw new FormatException();
        }
    }

    private List<Func<int>> Factories(int count) =>
    [
        .. Enumerable.Range(0, count).Select(Func<int> (number) => () =>
        {
            Interlocked.Increment(ref _created);
            return number;
        }),
    ];
}
