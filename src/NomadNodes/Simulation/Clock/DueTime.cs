using NomadNodes.Model;

namespace NomadNodes.Simulation;

/// <summary>
/// Calculates due times from delays of any length. Stored states and settings can have delays for which <see cref="DateTimeOffset"/> has no
/// date.
/// </summary>
internal static class DueTime
{
    /// <summary>The maximum delay. No clock reaches the end of it.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromDays(366_000);

    /// <summary>Adds a delay to a time. The result is at most <see cref="DateTimeOffset.MaxValue"/>.</summary>
    public static DateTimeOffset After(DateTimeOffset time, TimeSpan delay) =>
        delay < DateTimeOffset.MaxValue - time ? time + delay : DateTimeOffset.MaxValue;

    /// <summary>
    /// Gets the first time of the clock that is not before this one. A copied time has nanoseconds, which the clock lacks, and a step that
    /// comes too early finds nothing to do.
    /// </summary>
    public static DateTimeOffset At(Timestamp time) => time.AddNanoseconds(TimeSpan.NanosecondsPerTick - 1).ToDateTimeOffset();

    /// <summary>Converts a duration of a job. A negative one is no delay.</summary>
    public static TimeSpan Delay(long nanoseconds) => TimeSpan.FromTicks(Math.Max(0, nanoseconds / TimeSpan.NanosecondsPerTick));

    /// <summary>Gets the rest of a delay. An imported state can have a start in the future, and the delay then begins now.</summary>
    public static TimeSpan Left(Timestamp start, TimeSpan delay, Timestamp now)
    {
        var passed = now.ToDateTimeOffset() - start.ToDateTimeOffset();
        return passed >= delay ? TimeSpan.Zero : passed > TimeSpan.Zero ? delay - passed : delay;
    }
}
