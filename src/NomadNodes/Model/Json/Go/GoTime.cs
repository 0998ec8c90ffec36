using System.Text;

namespace NomadNodes.Model;

/// <summary>Go's type time.Time: a text in the form of RFC 3339. Null keeps the existing value.</summary>
internal static class GoTime
{
    public static CustomKind<Timestamp> Kind { get; } = new("time.Time", default, Read);

    private static string? Read(ReadOnlySpan<byte> json, ref Timestamp value)
    {
        if (json.SequenceEqual("null"u8))
        {
            return null;
        }

        if (json[0] != (byte)'"')
        {
            return "Time.UnmarshalJSON: input is not a JSON string";
        }
        // Go: escapes in the text are not decoded.
        var text = Encoding.UTF8.GetString(json[1..^1]);
        if (Timestamp.TryParse(text, out value))
        {
            return null;
        }

        var quoted = GoDurationText.Quote(text);
        return $"parsing time {quoted} as \"2006-01-02T15:04:05Z07:00\": cannot parse {quoted} as \"2006\"";
    }
}
