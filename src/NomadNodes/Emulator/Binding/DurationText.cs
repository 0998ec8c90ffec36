using NomadNodes.Model;

namespace NomadNodes.Emulator.Binding;

/// <summary>Converts durations in requests and responses of the control API, which have Go's form, such as <c>1m30s</c>.</summary>
internal static class DurationText
{
    public static string Of(TimeSpan time) => GoDuration.Format(time.Ticks * TimeSpan.NanosecondsPerTick);

    /// <summary>Returns null if the text is missing, not a valid duration or negative.</summary>
    public static TimeSpan? Parse(string? text) =>
        ParseNanoseconds(text) is { } nanoseconds ? TimeSpan.FromTicks(nanoseconds / TimeSpan.NanosecondsPerTick) : null;

    /// <inheritdoc cref="Parse"/>
    public static long? ParseNanoseconds(string? text) =>
        text is not null && GoDuration.TryParse(text, out var nanoseconds, out _) && nanoseconds >= 0 ? nanoseconds : null;
}
