using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Faults;

/// <summary>A stopwatch of real time that stands still while a test takes steps. This type is thread-safe.</summary>
internal sealed class TimeWithoutSteps(SimulatedClock clock) : IStatefulService
{
    private readonly Lock _lock = new();
    private readonly long _start = clock.Real.GetTimestamp();
    private TimeSpan _counted;
    private TimeSpan _stoppedUntil;

    public TimeSpan Elapsed
    {
        get
        {
            lock (_lock)
            {
                return ElapsedAt(clock.Real.GetElapsedTime(_start));
            }
        }
    }

    /// <summary>Stops the stopwatch for a span from now, in place of any earlier span.</summary>
    public void StopFor(TimeSpan span)
    {
        lock (_lock)
        {
            var now = clock.Real.GetElapsedTime(_start);
            _counted = ElapsedAt(now);
            _stoppedUntil = now + span;
        }
    }

    /// <summary>A reset ends the steps of the earlier test.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            StopFor(TimeSpan.Zero);
        }
    }

    private TimeSpan ElapsedAt(TimeSpan now) => now > _stoppedUntil ? _counted + (now - _stoppedUntil) : _counted;
}
