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
}
