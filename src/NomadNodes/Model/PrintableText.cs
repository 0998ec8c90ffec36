using System.Globalization;
using System.Text;

namespace NomadNodes.Model;

/// <summary>Escapes text from users for a log or a terminal, where it could otherwise forge a line or send a control sequence.</summary>
internal static class PrintableText
{
    /// <summary>Escapes line ends and control characters. The escapes are those of JSON, so a line of JSON keeps its meaning.</summary>
    public static string Escape(string text)
    {
        if (!text.Any(IsUnprintable))
        {
            return text;
        }

        var escaped = new StringBuilder();
        foreach (var character in text)
        {
            _ = character switch
            {
                '\n' => escaped.Append(@"\n"),
                '\r' => escaped.Append(@"\r"),
                '\t' => escaped.Append(@"\t"),
                _ when IsUnprintable(character) => escaped.Append(CultureInfo.InvariantCulture, $@"\u{(int)character:x4}"),
                _ => escaped.Append(character),
            };
        }

        return escaped.ToString();
    }

    /// <summary>Formats an exception like <see cref="Exception.ToString"/>, with escaped messages. Stack traces keep their lines.</summary>
    public static string Of(Exception error)
    {
        IEnumerable<Exception?> causes = error is AggregateException several ? several.InnerExceptions : new[] { error.InnerException };
        List<string> lines = [$"{error.GetType()}: {Escape(error.Message)}"];
        foreach (var cause in causes.OfType<Exception>())
        {
            lines.Add($" ---> {Of(cause)}");
            lines.Add("   --- End of inner exception stack trace ---");
        }

        if (error.StackTrace is { } trace)
        {
            lines.Add(trace);
        }

        return string.Join(Environment.NewLine, lines);
    }

    // The control characters, and Unicode's separators of lines and paragraphs.
    private static bool IsUnprintable(char character) => char.IsControl(character) || character is '\u2028' or '\u2029';
}
