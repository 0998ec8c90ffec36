using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Hcl;

/// <summary>Splits a text into tokens. It reads on demand, because any text can follow the end of a JSON object.</summary>
internal sealed partial class HclLexer(string text, HclSyntax syntax)
{
    private const string NullError = "unexpected null character (0x00)";

    private readonly HclLines _lines = new(text);
    private readonly int _forbidden = HclBytes.FindForbidden(text);
    private int _offset;
    private int _endOffset = text.Length;

    public HclPosition Start => PositionOf(0);

    private bool IsJson => syntax is HclSyntax.Json;

    /// <summary>Reads the next token. After the last one, each call returns <see cref="HclTokenKind.End"/>.</summary>
    /// <exception cref="HclSyntaxException">The text does not continue with a token.</exception>
    public HclToken Read()
    {
        SkipSpaceAndComments();
        var start = _offset;
        if (start == text.Length)
        {
            return new HclToken(HclTokenKind.End, "", "", PositionOf(_endOffset));
        }

        var match = MatchToken(text.AsSpan(start));
        Advance(match);
        if (match.Kind is HclTokenKind.Ident or HclTokenKind.Bool)
        {
            NoteOpenEnd();
        }

        var written = text[start.._offset];
        return new HclToken(match.Kind, written, match.Value ?? written, PositionOf(start));
    }

    /// <summary>Determines whether a name can contain the character after its first one.</summary>
    public static bool ContinuesName(Rune rune) => Rune.IsLetterOrDigit(rune) || rune.Value is '_' or '-' or '.';

    private void SkipSpaceAndComments()
    {
        while (true)
        {
            // In joined pool files, each part can begin with a byte order mark.
            var rest = text.AsSpan(_offset).TrimStart(syntax is HclSyntax.Version2 ? " \t\r\n\uFEFF" : " \t\r\n");
            _offset = text.Length - rest.Length;
            switch (rest)
            {
                case ['#', ..] or ['/', '/', ..] when !IsJson:
                    Advance(new HclMatch { End = rest.IndexOf('\n') is >= 0 and var lineEnd ? lineEnd : rest.Length });
                    NoteOpenEnd();
                    break;
                case ['/', '*', .. var comment] when !IsJson:
                    Advance(comment.IndexOf("*/") is >= 0 and var length
                        ? new HclMatch { End = length + "/**/".Length }
                        : HclMatch.Failure(rest.Length, "comment not terminated"));
                    break;
                default:
                    return;
            }
        }
    }

    // Nomad: if a name or a line comment ends the text, errors report the end one column further to the right.
    private void NoteOpenEnd() => _endOffset = _offset == text.Length ? text.Length + 1 : text.Length;

    private HclMatch MatchToken(ReadOnlySpan<char> rest) => (rest[0], syntax) switch
    {
        ('"', HclSyntax.Version2) => HclTemplate.MatchString(rest),
        ('"', _) => HclString.Match(rest),
        ('<', HclSyntax.Version2) => HclTemplate.MatchHeredoc(rest),
        ('<', HclSyntax.Version1) => HclHeredoc.Match(rest),
        ('/', not HclSyntax.Json) => HclMatch.Failure(0, "expected '/' for comment"),
        ('\0', _) => HclMatch.Failure(0, NullError),
        ('{' or '}' or '[' or ']' or ',', _) => new HclMatch(HclTokenKind.Punctuation, 1),
        (':' or '.', HclSyntax.Json) => new HclMatch(HclTokenKind.Punctuation, 1),
        _ when NumberStart().IsMatch(rest) => MatchNumber(rest),
        ('=' or '.' or '+' or '-', not HclSyntax.Json) => new HclMatch(HclTokenKind.Punctuation, 1),
        _ => MatchWord(rest),
    };

    private HclMatch MatchWord(ReadOnlySpan<char> rest)
    {
        Rune.DecodeFromUtf16(rest, out var first, out _);
        if (!Rune.IsLetter(first) && first.Value != '_')
        {
            return HclMatch.Failure(0, IsJson ? $"illegal char: {first}" : "illegal char");
        }

        var length = 0;
        foreach (var rune in rest.EnumerateRunes())
        {
            if (!ContinuesName(rune))
            {
                break;
            }

            length += rune.Utf16SequenceLength;
        }

        return rest[..length] switch
        {
            "true" or "false" => new HclMatch(HclTokenKind.Bool, length),
            "null" when IsJson => new HclMatch(HclTokenKind.Null, length),
            _ when IsJson => HclMatch.Failure(length - 1, "illegal char"),
            _ => new HclMatch(HclTokenKind.Ident, length),
        };
    }

    private static HclMatch MatchNumber(ReadOnlySpan<char> rest)
    {
        var matches = Number().EnumerateMatches(rest);
        matches.MoveNext();
        var number = rest[..matches.Current.Length];
        if (number is [.., 'x' or 'X'])
        {
            return HclMatch.Failure(number.Length - 1, "illegal hexadecimal number");
        }

        var isWhole = number.ContainsAny('x', 'X') || !number.ContainsAny(".eE");
        return new HclMatch(isWhole ? HclTokenKind.Number : HclTokenKind.Float, number.Length);
    }

    private void Advance(HclMatch match)
    {
        _offset += match.End;
        if (_forbidden < _offset)
        {
            throw Error(_forbidden, text[_forbidden] == '\0' ? NullError : "illegal UTF-8 encoding");
        }

        if (match.Error is { } error)
        {
            throw Error(_offset, error);
        }
    }

    private HclPosition PositionOf(int offset) => IsJson ? default : new HclPosition(_lines, offset);

    private HclSyntaxException Error(int offset, string cause) =>
        new($"{(IsJson ? "" : "At ")}{new HclPosition(_lines, offset)}: {cause}");

    [GeneratedRegex(@"\A[-.]?[0-9]")]
    private static partial Regex NumberStart();

    // HCL: the digits of a fraction and of an exponent can be missing.
    [GeneratedRegex(@"\A-?(0[xX][0-9a-fA-F]*|[0-9]*(\.[0-9]*)?([eE][+-]?[0-9]*)?)")]
    private static partial Regex Number();
}

internal enum HclSyntax
{
    Version1,
    Version2,
    Json,
}

/// <summary>The exception that ends the reading of a text. <see cref="HclParser"/> returns its message as the error.</summary>
internal sealed class HclSyntaxException(string message) : Exception(message);
