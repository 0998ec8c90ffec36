using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Tests.Simulation;

public sealed class RealTimePaceTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _real = new();

    [Fact]
    public void ScaledClock_RunsInRealTime_AndThenWithItsScale()
    {
        using var clock = new SimulatedClock(new ClockSettings { Mode = ClockMode.Scaled, Scale = 100 }, _real);
        clock.Pace.KeepFor(60 * Second);

        _real.Advance(60 * Second);
        Assert.Equal(60 * Second, clock.Elapsed);
        _real.Advance(Second);
        Assert.Equal(160 * Second, clock.Elapsed);
    }

    [Fact]
    public async Task Advance_GetsOnlyAsFarAsRealTime()
    {
        using var clock = new SimulatedClock(new ClockSettings { Mode = ClockMode.Manual }, _real);
        clock.Pace.KeepFor(60 * Second);

        var limit = clock.Pace.LimitAsync(TimeSpan.TicksPerHour, default).AsTask();
        _real.Advance(Second);

        Assert.Equal(Second.Ticks, await limit);
        clock.Pace.End();
        Assert.Equal(TimeSpan.TicksPerHour, await clock.Pace.LimitAsync(TimeSpan.TicksPerHour, default));
    }
}
