using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>Parses the times that users give the clock.</summary>
internal static class ClockTime
{
    // "zzz" also accepts an offset without a colon.
    private const string WithOffset = "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz";

    /// <summary>
    /// Parses RFC 3339, and the forms that Python and <c>date</c> print: a space in place of <c>T</c>, and an offset such as <c>+0000</c>.
    /// Returns null for any other text, such as a time without an offset.
    /// </summary>
    public static DateTimeOffset? Parse(string text)
    {
        text = text.Replace(' ', 'T');
        // RFC 3339 allows more digits in a fraction than the formats of .NET do.
        if (Timestamp.TryParse(text, out var exact))
        {
            return exact.ToDateTimeOffset();
        }

        return DateTimeOffset.TryParseExact(text, WithOffset, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : null;
    }
}
