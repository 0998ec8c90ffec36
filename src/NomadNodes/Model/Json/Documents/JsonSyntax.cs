using System.Text;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>
/// Explains why a text is not JSON. The messages of .NET's parser speak of its own options, and quote content that can be secret.
/// </summary>
internal static class JsonSyntax
{
    // The default of System.Text.Json.
    private const int MaxDepth = 64;

    private static readonly string TooDeep = $"Objects and lists are nested too deeply. The limit is {MaxDepth} levels";

    private static ReadOnlySpan<byte> Blanks => " \t\r\n"u8;

    /// <summary>Returns a message that follows the name of the document.</summary>
    /// <param name="text">The text in UTF-8, which could not be read.</param>
    /// <param name="allowsSeveral">Whether the text can have several documents.</param>
    public static string Describe(ReadOnlySpan<byte> text, bool allowsSeveral)
    {
        if (text.Trim(Blanks).IsEmpty)
        {
            return "is empty. If it is the output of a command, check that the command succeeded.";
        }

        if (OtherFormat.Describe(text) is { } other)
        {
            return other;
        }

        var advice = text.IndexOf("//"u8) >= 0 && !text.Contains((byte)'\n')
            ? " If it is a file with // comments, send it with curl's --data-binary: -d removes the line ends."
            : "";
        var plain = DocumentText.RemoveExtras(text) ?? text;
        if (plain.Trim(Blanks).IsEmpty)
        {
            return $"has only comments.{advice}";
        }

        // Valid JSON can become too deep when it is made a part of a seed.
        return FindMistake(plain, allowsSeveral) is var (at, problem)
            ? $"is not valid JSON: {problem} ({DocumentText.PlaceOf(plain, at)}).{advice}"
            : $"is not valid JSON: {TooDeep}.";
    }

    private static (int At, string Problem)? FindMistake(ReadOnlySpan<byte> text, bool allowsSeveral)
    {
        var reader = new Utf8JsonReader(text, new JsonReaderOptions { AllowMultipleValues = true });
        var open = new Stack<char>();
        var (last, end) = (JsonTokenType.None, 0);
        try
        {
            while (reader.Read())
            {
                if (open.Count == 0 && last is not JsonTokenType.None && !allowsSeveral)
                {
                    return ((int)reader.TokenStartIndex, "A second document follows the first one. Only one is allowed here");
                }

                if (reader.ValueIsEscaped && !IsText(ref reader))
                {
                    return ((int)reader.TokenStartIndex, @"A string has a \u escape that is half a surrogate pair. Add the other half");
                }

                (last, end) = (reader.TokenType, (int)reader.BytesConsumed);
                if (last is JsonTokenType.StartObject or JsonTokenType.StartArray)
                {
                    open.Push(last is JsonTokenType.StartObject ? '}' : ']');
                }
                else if (last is JsonTokenType.EndObject or JsonTokenType.EndArray)
                {
                    open.Pop();
                }
            }

            return null;
        }
        catch (JsonException)
        {
            return ExplainAfter(text, end, last, open);
        }
    }

    /// <param name="end">The end of the last valid token.</param>
    /// <param name="last">The type of that token.</param>
    /// <param name="open">The closing signs of the objects and lists that are open.</param>
    private static (int At, string Problem) ExplainAfter(ReadOnlySpan<byte> text, int end, JsonTokenType last, Stack<char> open)
    {
        var at = SkipBlanks(text, end);
        if (!open.TryPeek(out var closing))
        {
            return (at, last is JsonTokenType.None ? "It must begin with { or ["
                : OtherFormat.FindSavedError(text[at..]) is { } error ? $"The error message '{error}' follows the JSON. Remove it"
                : "Other text follows the JSON. Remove it");
        }

        var followsValue = last is not (JsonTokenType.StartObject or JsonTokenType.StartArray or JsonTokenType.PropertyName);
        var incomplete = $"It ends before the closing {closing}. Check that it is complete";
        if (followsValue && at < text.Length)
        {
            if (text[at] != ',')
            {
                return (at, $"A comma or {closing} is missing");
            }

            at = SkipBlanks(text, at + 1);
        }

        var isName = closing == '}' && last is not JsonTokenType.PropertyName;
        return text[at..] switch
        {
            [(byte)'"', ..] => ExplainText(text, at) is var (place, problem) ? (place, problem) : (text.Length, incomplete),
            [(byte)'{' or (byte)'[', ..] when !isName => (at, TooDeep),
            var rest when rest.IndexOfAny(",:]}"u8) < 0 => (text.Length, incomplete),
            [(byte)'\'', ..] or [0xE2, 0x80, >= 0x98 and <= 0x9F, ..] => (at, "Strings and names need straight double quotes (\")"),
            [(byte)'#' or (byte)'/', ..] => (at, "A comment begins with //, or is between /* and */"),
            _ when isName => (at, "A name in double quotes is missing"),
            [(byte)',' or (byte)'}' or (byte)']', ..] => (at, "A value is missing"),
            [(>= (byte)'0' and <= (byte)'9') or (byte)'-' or (byte)'+' or (byte)'.', ..] =>
                (at, "A number is not valid. Use a form such as 64 or 0.5, or double quotes for a string"),
            _ => (at, "A value is not valid. Use double quotes for a string, or true, false or null in lower case"),
        };
    }

    /// <summary>Finds the mistake in a text or name, or else the missing colon after the name.</summary>
    /// <returns>Null if the document ends first.</returns>
    private static (int At, string Problem)? ExplainText(ReadOnlySpan<byte> text, int start)
    {
        for (var at = start + 1; at < text.Length; at++)
        {
            switch (text[at..])
            {
                case [(byte)'"', ..]:
                    var next = SkipBlanks(text, at + 1);
                    return next < text.Length ? (next, "A colon is missing after the name") : null;
                case [(byte)'\n' or (byte)'\r', ..]:
                    return (start, @"A string has no closing quote in its line. Write \n for a line break");
                case [< (byte)' ', ..]:
                    return (at, @"A string contains a tab or another control character. Write an escape, such as \t");
                case [(byte)'\\', .. var rest] when !IsEscape(rest):
                    return (at, @"A backslash does not begin an escape. Write \\ for the backslash itself");
                case [(byte)'\\', ..]:
                    at++;
                    break;
            }
        }

        return null;
    }

    private static bool IsEscape(ReadOnlySpan<byte> rest) => rest switch
    {
        [] => true,
        [(byte)'u', .. var code] => Encoding.ASCII.GetString(code[..Math.Min(code.Length, 4)]).All(char.IsAsciiHexDigit),
        _ => "\"\\/bfnrt"u8.Contains(rest[0]),
    };

    private static bool IsText(ref Utf8JsonReader reader)
    {
        try
        {
            return reader.GetString() is not null;
        }
        catch (InvalidOperationException)
        {
            // The reader throws this exception for an escaped unpaired surrogate.
            return false;
        }
    }

    private static int SkipBlanks(ReadOnlySpan<byte> text, int at) => text.Length - text[at..].TrimStart(Blanks).Length;
}
