using System.Text;

namespace NomadNodes.Hcl;

/// <summary>Reads the quoted strings of HCL 1 and of its JSON.</summary>
internal static class HclString
{
    public const string NotTerminated = "literal not terminated";

    /// <param name="text">The text from the opening quote on.</param>
    public static HclMatch Match(ReadOnlySpan<char> text)
    {
        var value = new StringBuilder();
        var index = 1;
        while (index < text.Length && text[index] is not ('"' or '\n'))
        {
            var rest = text[index..];
            if (rest[0] == '\\')
            {
                var escape = MatchEscape(rest);
                if (escape.Error is not null)
                {
                    return escape with { End = index + escape.End };
                }

                value.Append(escape.Value);
                index += escape.End;
            }
            else
            {
                var length = rest.StartsWith("${") ? LengthOfInterpolation(rest) : 1;
                value.Append(rest[..length]);
                index += length;
            }
        }

        return text[index..] is ['"', ..]
            ? new HclMatch(HclTokenKind.String, index + 1, value.ToString())
            : HclMatch.Failure(index, NotTerminated);
    }

    /// <summary>Reads an escape sequence. A number is a code point, also in <c>\xNN</c> and in the octal <c>\NNN</c>.</summary>
    /// <param name="text">The text from the backslash on.</param>
    public static HclMatch MatchEscape(ReadOnlySpan<char> text) => text[1..] switch
    {
        [>= '0' and <= '7', ..] => MatchCodePoint(text, start: 1, count: 3, radix: 8),
        ['x', ..] => MatchCodePoint(text, start: 2, count: 2, radix: 16),
        ['u', ..] => MatchCodePoint(text, start: 2, count: 4, radix: 16),
        ['U', ..] => MatchCodePoint(text, start: 2, count: 8, radix: 16),
        [var letter, ..] when "abfnrtv\"\\".IndexOf(letter) is >= 0 and var index => Escaped("\a\b\f\n\r\t\v\"\\"[index].ToString(), 2),
        _ => IllegalEscape(1),
    };

    private static HclMatch MatchCodePoint(ReadOnlySpan<char> text, int start, int count, int radix)
    {
        var end = start + count;
        var digits = text[start..Math.Min(end, text.Length)];
        var wrong = digits.IndexOfAnyExcept(radix == 8 ? "01234567" : "0123456789abcdefABCDEF");
        if (wrong >= 0 || digits.Length < count)
        {
            return IllegalEscape(wrong >= 0 ? start + wrong : text.Length);
        }

        return Rune.TryCreate(Convert.ToUInt32(digits.ToString(), radix), out var rune)
            ? Escaped(rune.ToString(), end)
            : IllegalEscape(end - 1);
    }

    private static HclMatch Escaped(string value, int end) => new(HclTokenKind.String, end, value);

    private static HclMatch IllegalEscape(int index) => HclMatch.Failure(index, "illegal char escape");

    // HCL: everything up to the matching brace stays as it is written, also quotes, backslashes and line ends.
    private static int LengthOfInterpolation(ReadOnlySpan<char> text)
    {
        var depth = 0;
        for (var index = 0; index < text.Length; index++)
        {
            if (text[index] == '{')
            {
                depth++;
            }
            else if (text[index] == '}' && --depth == 0)
            {
                return index + 1;
            }
        }

        return text.Length;
    }
}
