using NomadNodes.Events;
using NomadNodes.Settings;

namespace NomadNodes.Simulation;

/// <summary>
/// Times the empty lines of event streams on the cluster's clock, if blocking queries wait on it. The lines are no events: a step for each
/// would cost every service with a stream a pause, and an idle stream would never leave the clock with nothing due.
/// </summary>
internal sealed class HeartbeatClock(SimulatedClock clock, WaitTime waits) : IHeartbeatClock
{
    private long _count;

    public long Count => Volatile.Read(ref _count);

    public IDisposable? Repeat(TimeSpan interval, Action beat)
    {
        if (waits.Waits is not ClockWaits.Virtual)
        {
            return null;
        }

        var timer = new ClockTimer(clock.ScheduleInPassing, _ => Beat(), state: null);
        timer.Change(interval, interval);
        return timer;

        void Beat()
        {
            Interlocked.Increment(ref _count);
            beat();
        }
    }
}
