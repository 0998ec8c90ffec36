using System.Collections.Concurrent;

namespace NomadNodes.Tests.Program.Export;

/// <summary>A time provider whose timers fire at once. It records the times that they were set to.</summary>
internal sealed class InstantTimers : TimeProvider
{
    public ConcurrentQueue<TimeSpan> DueTimes { get; } = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        DueTimes.Enqueue(dueTime);
        return base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
