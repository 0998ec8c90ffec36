using Microsoft.Extensions.Time.Testing;
using NomadNodes.Authentication;
using NomadNodes.Events;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Storage;
using NomadNodes.Tests.State;

namespace NomadNodes.Tests.Events;

public sealed class StreamTurnsTests
{
    [Fact]
    public async Task Streams_WriteOnAPartOfTheThreads_HoweverManyThereAre()
    {
        var (writing, most) = (0, 0);
        var streams = Enumerable.Range(0, 1_000).Select(async _ =>
        {
            await StreamTurns.Next;
            InterlockedMax(ref most, Interlocked.Increment(ref writing));
            Thread.SpinWait(1_000);
            Interlocked.Decrement(ref writing);
        });

        await Task.WhenAll(streams);

        Assert.InRange(most, 1, Math.Max(1, Environment.ProcessorCount / 2));
    }

    [Fact]
    public async Task EventStream_TakesATurn_ForItsLine()
    {
        TaskScheduler? seen = null;
        using var store = StateWrites.Open(new MemoryStorage());
        using var log = new EventLog(1, new FakeTimeProvider());
        Assert.True(TopicSelection.Parse([]).Succeeded(out var topics, out _));
        var callers = new Callers(store, TimeProvider.System, new CurrentMode(new ServerSettings()));
        using var stream = new EventStream(
            log.Follow(0, static () => { }),
            new EventFilter(topics, "default", _ => true, ApiVersion.Default),
            new EventAccess(callers, new EventStreamRequest(true, 0, topics, "default"), []),
            ApiVersion.Default);

        await Task.Run(() => stream.SendAsync(_ =>
        {
            seen = TaskScheduler.Current;
            return ValueTask.FromResult(false);
        }));

        Assert.NotNull(seen);
        Assert.NotSame(TaskScheduler.Default, seen);
    }

    private static void InterlockedMax(ref int most, int value)
    {
        for (var seen = Volatile.Read(ref most); value > seen; seen = Volatile.Read(ref most))
        {
            Interlocked.CompareExchange(ref most, value, seen);
        }
    }
}
