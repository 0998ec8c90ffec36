using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.State;

public sealed class BlockingDeadlineTests
{
    [Fact]
    public async Task Wait_CountsFromTheArrival_IfTheClockAdvancesBeforeItsTimerExists()
    {
        var clock = new ManualTimeProvider();
        var watches = new WatchRegistry();
        var blocking = new BlockingQuery(watches, new(watches), new LateTimers(clock, TimeSpan.FromMinutes(4)), new Random(1));

        var options = new ReadOptions(1, TimeSpan.FromMinutes(5)) { Arrival = 0 };
        var read = blocking.RunAsync(new UnwatchedIndexQuery(() => 1), options, default).AsTask();
        clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(0, clock.ArmedTimers);
        Assert.Equal(1ul, await read);
    }

    /// <summary>Advances the clock just before it creates a timer, as another thread can.</summary>
    private sealed class LateTimers(ManualTimeProvider clock, TimeSpan advance) : TimeProvider
    {
        public override long TimestampFrequency => clock.TimestampFrequency;

        public override long GetTimestamp() => clock.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            clock.Advance(advance);
            return clock.CreateTimer(callback, state, dueTime, period);
        }
    }
}
