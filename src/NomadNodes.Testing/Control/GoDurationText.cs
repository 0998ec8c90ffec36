using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Testing.Control;

internal static class GoDurationText
{
    /// <summary>Writes a duration exactly, in the largest unit that has no fraction.</summary>
    public static string Of(TimeSpan duration)
    {
        var ticks = duration.Ticks;
        if (ticks % TimeSpan.TicksPerSecond == 0)
        {
            return Text(ticks / TimeSpan.TicksPerSecond, "s");
        }

        return ticks % TimeSpan.TicksPerMillisecond == 0
            ? Text(ticks / TimeSpan.TicksPerMillisecond, "ms")
            : Text(ticks * TimeSpan.NanosecondsPerTick, "ns");
    }

    public static bool TryParse(string text, out TimeSpan duration)
    {
        var isValid = GoDuration.TryParse(text, out var nanoseconds, out _);
        duration = TimeSpan.FromTicks((long)Math.Round(nanoseconds / (double)TimeSpan.NanosecondsPerTick));
        return isValid;
    }

    private static string Text(long number, string unit) => number.ToString(CultureInfo.InvariantCulture) + unit;
}
