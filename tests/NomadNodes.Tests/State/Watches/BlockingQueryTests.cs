using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.State;

public sealed class BlockingQueryTests
{
    private readonly ManualTimeProvider _clock = new();
    private readonly WatchRegistry _watches = new();
    private readonly TestStore _store;
    private readonly BlockedReaders _readers;
    private readonly BlockingQuery _blocking;

    public BlockingQueryTests()
    {
        _store = new TestStore(_watches);
        _readers = new BlockedReaders(_watches);
        _blocking = new BlockingQuery(_watches, _readers, _clock, new Random(1));
        _store.Write("a", "b");
    }

    [Fact]
    public void RunAsync_ReturnsAtOnceWithoutAWatch_IfTheIndexIsZero()
    {
        var query = new TestQuery(() => throw new InvalidOperationException("No watch is wanted."), () => 0);

        Assert.True(Start(query, 0).IsCompletedSuccessfully);
        Assert.Equal((1, 1L), (query.Runs, _blocking.Runs));
    }

    [Fact]
    public async Task RunAsync_ReturnsAtOnce_IfTheIndexIsBelow()
    {
        _store.Write("a");
        var response = Start(_store.Read("a"), 1);

        Assert.True(response.IsCompletedSuccessfully);
        Assert.Equal(2UL, await response);
        Assert.Equal(0, _readers.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task RunAsync_WaitsForAGreaterIndex_IfTheIndexIsNotBelow(ulong index)
    {
        var response = Start(_store.Read("a"), index);
        while (_store.Index < index)
        {
            _store.Write("a");
        }

        Assert.False(response.IsCompleted);
        _store.Write("a");
        Assert.Equal(index + 1, await response.WaitAsync(Timeouts.Long));
        Assert.Equal((0, 0), (_readers.Count, _clock.ArmedTimers));
    }

    [Fact]
    public async Task RunAsync_RunsOnceBeforeItsWakeAndNeverForAnothers_IfAThousandWait()
    {
        var queries = Enumerable.Range(0, 1_000).Select(i => _store.Read(TestStore.Key(i))).ToList();
        var responses = queries.Select(q => Start(q, 1)).ToList();
        Assert.Equal(1_000, _blocking.Runs);

        _store.Write(TestStore.Key(7));
        Assert.Equal(2UL, await responses[7].WaitAsync(Timeouts.Long));
        Assert.Equal(1_001, _blocking.Runs);
        Assert.Equal(2, queries[7].Runs);
        Assert.Equal(999, _readers.Count);
        _watches.Stop();
        await Task.WhenAll(responses).WaitAsync(Timeouts.Long);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(16, 16)]
    [InlineData(300, 300)]
    [InlineData(301, 300)]
    [InlineData(100_000, 300)]
    [InlineData(0, 300)]
    [InlineData(-5, 300)]
    public async Task RunAsync_GivesTheLastResult_AfterTheWaitAndAtMostASixteenthMore(int wait, int waited)
    {
        var query = _store.Read("a");
        var response = Start(query, 1, TimeSpan.FromSeconds(wait));
        _clock.Advance(TimeSpan.FromSeconds(waited) - TimeSpan.FromTicks(1));
        Assert.Equal(1, _readers.Count);

        _clock.Advance(TimeSpan.FromSeconds(waited / 16.0) + TimeSpan.FromMilliseconds(20));
        Assert.Equal(1UL, await response.WaitAsync(Timeouts.Long));
        Assert.Equal(1, query.Runs);
    }

    [Fact]
    public async Task RunAsync_DoesNotExtendTheDeadline_IfWakesDoNotHelp()
    {
        var woken = new SemaphoreSlim(0);
        var query = new TestQuery(() => WatchKey.Whole(StateTable.Nodes), () => Released(woken));
        var response = Start(query, 1, TimeSpan.FromSeconds(16));
        for (var i = 0; i < 20; i++)
        {
            Assert.True(await woken.WaitAsync(Timeouts.Long));
            _clock.Advance(TimeSpan.FromSeconds(0.7));
            _store.Write("a");
        }

        Assert.False(response.IsCompleted);
        _clock.Advance(TimeSpan.FromSeconds(3.1));
        Assert.Equal(1UL, await response.WaitAsync(Timeouts.Long));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task RunAsync_EndsAfterTheWait_IfAWriteArrivesDuringEachRun(bool keysChange)
    {
        var runs = 0;
        var query = new TestQuery(
            () => WatchKey.Prefix(StateTable.Nodes, keysChange && runs < 100 && runs % 2 == 0 ? "" : "a"),
            () =>
            {
                if (++runs < 100)
                {
                    _store.Write("a");
                    _clock.Advance(TimeSpan.FromSeconds(10));
                }

                return _store.Index;
            });

        var response = await Start(query, 1_000, TimeSpan.FromSeconds(16)).WaitAsync(Timeouts.Long);

        // The wait begins after the first run and ends during the third one. The fourth run sees the last write before that.
        Assert.Equal((4, _store.Index), (runs, response));
    }

    [Fact]
    public async Task RunAsync_GivesTheLastResult_IfTheClientIsGone()
    {
        using var client = new CancellationTokenSource();
        var response = _blocking.RunAsync(_store.Read("a"), new ReadOptions(1, TimeSpan.Zero), client.Token).AsTask();
        Assert.False(response.IsCompleted);
        await client.CancelAsync();

        Assert.Equal(1UL, await response.WaitAsync(Timeouts.Long));
        Assert.Equal(0, _readers.Count);
    }

    [Fact]
    public async Task RunAsync_GivesTheLastResult_IfTheRegistryStops()
    {
        var responses = Enumerable.Range(0, 500).Select(_ => Start(_store.ReadAll(), 1)).ToList();
        _watches.Stop();

        Assert.All(await Task.WhenAll(responses).WaitAsync(Timeouts.Long), a => Assert.Equal(1UL, a));
        Assert.Equal(1UL, await Start(_store.Read("a"), 1).WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task RunAsync_ReturnsWithAnyIndex_IfAllAreReleased()
    {
        var query = _store.Read("a");
        var response = Start(query, 10);
        _watches.ReleaseAll();

        Assert.Equal(1UL, await response.WaitAsync(Timeouts.Long));
        Assert.Equal(2, query.Runs);
    }

    [Fact]
    public async Task RunAsync_RunsAgainAndWaitsOn_IfAllAreSignalled()
    {
        var ran = new SemaphoreSlim(0);
        var query = new TestQuery(() => WatchKey.Whole(StateTable.Nodes), () => Released(ran));
        var response = Start(query, 10);
        _watches.SignalAll();
        Assert.True(await ran.WaitAsync(Timeouts.Long));
        Assert.True(await ran.WaitAsync(Timeouts.Long));

        Assert.False(response.IsCompleted);
        _watches.Stop();
        await response.WaitAsync(Timeouts.Long);
        Assert.Equal(2, query.Runs);
    }

    [Fact]
    public async Task RunAsync_SeesAWrite_IfItComesBetweenTheRunAndTheWait()
    {
        var first = true;
        var query = new TestQuery(() => WatchKey.Exact(StateTable.Nodes, "a"), () => ReadThenWrite(ref first));

        Assert.Equal(2UL, await Start(query, 1).WaitAsync(Timeouts.Long));
        Assert.Equal(2, query.Runs);
    }

    [Fact]
    public async Task RunAsync_WatchesWhatTheNewStateWants_IfTheKeysDependOnIt()
    {
        // A missing row watches its neighbourhood; once another row is nearer, only that one's.
        var query = new TestQuery(
            () => WatchKey.Prefix(StateTable.Nodes, _store.Rows.ContainsKey("cc1") ? "cc" : ""),
            () => _store.Index == 4 ? 4UL : 0);
        var response = Start(query, 1);
        Assert.Equal(1, query.Runs);
        _store.Write("cc1");
        while (query.Runs < 3)
        {
            await Task.Yield();
        }

        _store.Write("a");
        Assert.Equal(3, query.Runs);
        _store.Write("cc2");
        Assert.Equal(4UL, await response.WaitAsync(Timeouts.Long));
        Assert.Equal(4, query.Runs);
    }

    [Fact]
    public async Task RunAsync_LeavesNothingBehind_IfTheQueryThrows()
    {
        var fails = false;
        var query = new TestQuery(
            () => WatchKey.Whole(StateTable.Nodes),
            () => fails ? throw new InvalidOperationException("Broken.") : 0UL);
        var response = Start(query, 1);
        fails = true;
        _store.Write("a");

        await Assert.ThrowsAsync<InvalidOperationException>(() => response.WaitAsync(Timeouts.Long));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Start(query, 1));
        Assert.Equal(0, _readers.Count);
    }

    private static ulong Released(SemaphoreSlim semaphore)
    {
        semaphore.Release();
        return 1;
    }

    [Fact]
    public async Task WaitForReadersAsync_DoesNotEnd_WhileAChangeIsStillWakingReaders()
    {
        var index = _watches.IndexOf(StateTable.Nodes, WatchSpace.Key);
        index.BeginWakeUp();

        var readers = _readers.WaitForReadersAsync(_ => true, count: 0, default);
        Assert.False(readers.IsCompleted);
        index.EndWakeUp();

        Assert.Empty(await readers.WaitAsync(Timeouts.Long));
    }

    private Task<ulong> Start(TestQuery query, ulong index, TimeSpan wait = default) =>
        Watch.OutOfContext(() => _blocking.RunAsync(query, new ReadOptions(index, wait), default).AsTask());

    private ulong ReadThenWrite(ref bool first)
    {
        var read = _store.Rows["a"];
        if (first)
        {
            first = false;
            _store.Write("a");
        }

        return read;
    }
}
