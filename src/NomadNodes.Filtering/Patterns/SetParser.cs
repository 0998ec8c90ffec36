using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Filtering.Patterns;

/// <summary>Reads the parts of a pattern that match one code point: characters, escapes, named classes and classes in brackets.</summary>
internal sealed partial class SetParser(string pattern)
{
    private const string InvalidClass = "invalid character class range";
    private const string InvalidEscape = "invalid escape sequence";

    /// <summary>No <c>[:</c> after this offset begins a name, so the rest of the pattern is not searched again for each one.</summary>
    private readonly int _lastEndOfName = pattern.LastIndexOf(":]", StringComparison.Ordinal);

    /// <summary>The classes such as <c>\pL</c>, which have hundreds of ranges, so that each is negated and folded once.</summary>
    private readonly Dictionary<(CodePoints Set, bool Negated, bool IgnoreCase), CodePoints> _named = [];

    public static CodePoints WithCase(CodePoints set, bool ignoreCase) => ignoreCase ? CaseFolding.Fold(set) : set;

    /// <summary>Reads one set, and moves the offset behind it.</summary>
    public CodePoints Read(ref int offset, bool ignoreCase) => pattern[offset] == '['
        ? ReadBrackets(ref offset, ignoreCase)
        : ReadEscapedClass(ref offset, ignoreCase) ?? WithCase(CodePoints.Of(ReadCharacter(ref offset)), ignoreCase);

    private CodePoints ReadBrackets(ref int offset, bool ignoreCase)
    {
        var start = offset;
        var negated = pattern.AsSpan(offset) is ['[', '^', ..];
        offset += negated ? 2 : 1;
        var ranges = new List<(int Low, int High)>();
        var classes = new HashSet<CodePoints>();

        // A closing bracket in the first place is a member.
        do
        {
            if (offset == pattern.Length)
            {
                throw new PatternException("missing closing ]", pattern[start..]);
            }

            if ((ReadPosixClass(ref offset, ignoreCase) ?? ReadEscapedClass(ref offset, ignoreCase)) is { } named)
            {
                classes.Add(named);
            }
            else
            {
                ranges.Add(ReadRange(ref offset));
            }
        }
        while (pattern.AsSpan(offset) is not [']', ..]);

        offset++;
        classes.Add(WithCase(CodePoints.OfRanges(ranges), ignoreCase));
        var members = CodePoints.OfRanges(classes.SelectMany(set => set.Ranges));
        return negated ? members.Negate() : members;
    }

    private (int Low, int High) ReadRange(ref int offset)
    {
        var start = offset;
        var low = ReadCharacter(ref offset);
        if (pattern.AsSpan(offset) is not ['-', not ']', ..])
        {
            return (low, low);
        }

        offset++;
        var high = ReadCharacter(ref offset);
        return low <= high ? (low, high) : throw new PatternException(InvalidClass, pattern[start..offset]);
    }

    /// <summary>Reads <c>[:alpha:]</c> or <c>[:^alpha:]</c>.</summary>
    private CodePoints? ReadPosixClass(ref int offset, bool ignoreCase)
    {
        if (pattern.AsSpan(offset) is not ['[', ':', ..] || _lastEndOfName < offset + 2)
        {
            return null;
        }

        var start = offset;
        offset = pattern.IndexOf(":]", start + 2, StringComparison.Ordinal) + 2;
        var (name, negated) = WithoutCaret(pattern[(start + 2)..(offset - 2)]);
        var set = AsciiClasses.FindOrNull(name) ?? throw new PatternException(InvalidClass, pattern[start..offset]);
        return Named(set, negated, ignoreCase);
    }

    /// <summary>Reads <c>\d</c>, <c>\s</c>, <c>\w</c> or <c>\p</c>. An upper-case letter negates the class.</summary>
    private CodePoints? ReadEscapedClass(ref int offset, bool ignoreCase)
    {
        if (pattern.AsSpan(offset) is not ['\\', var letter, ..])
        {
            return null;
        }

        if (letter is 'p' or 'P')
        {
            return ReadUnicodeClass(ref offset, ignoreCase);
        }

        if (AsciiClasses.FindOrNull(letter) is not { } set)
        {
            return null;
        }

        offset += 2;
        return Named(set, char.IsAsciiLetterUpper(letter), ignoreCase);
    }

    private CodePoints ReadUnicodeClass(ref int offset, bool ignoreCase)
    {
        var match = UnicodeClassSyntax().Match(pattern, offset);
        offset += match.Length;
        var (name, negated) = WithoutCaret(match.Groups["name"].Value);
        var set = UnicodeTables.FindOrNull(name) ?? throw new PatternException(InvalidClass, match.Value);
        return Named(set, negated ^ (match.ValueSpan[1] == 'P'), ignoreCase);
    }

    private static (string Name, bool Negated) WithoutCaret(string name) => name.StartsWith('^') ? (name[1..], true) : (name, false);

    /// <summary>The case is ignored before the negation, so <c>(?i)\P{Lu}</c> matches neither <c>A</c> nor <c>a</c>.</summary>
    private CodePoints Named(CodePoints set, bool negated, bool ignoreCase)
    {
        if (!_named.TryGetValue((set, negated, ignoreCase), out var result))
        {
            var members = WithCase(set, ignoreCase);
            _named[(set, negated, ignoreCase)] = result = negated ? members.Negate() : members;
        }

        return result;
    }

    /// <summary>Reads a code point that stands for itself, or an escape that stands for one.</summary>
    private int ReadCharacter(ref int offset)
    {
        if (pattern[offset] != '\\')
        {
            return ReadRune(ref offset);
        }

        if (OctalSyntax().Match(pattern, offset) is { Success: true } octal)
        {
            offset += octal.Length;
            return Convert.ToInt32(octal.Value[1..], 8);
        }

        var start = offset++;
        if (offset == pattern.Length)
        {
            throw new PatternException("trailing backslash at end of expression", "");
        }

        var character = ReadRune(ref offset) switch
        {
            'a' => '\a',
            'f' => '\f',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\v',
            'x' => pattern.AsSpan(offset) is ['{', ..] ? ReadHexInBraces(ref offset) : ReadHexPair(ref offset),
            < 0x80 and var sign when !char.IsAsciiLetterOrDigit((char)sign) => sign,
            _ => null,
        };
        return character ?? throw new PatternException(InvalidEscape, pattern[start..offset]);
    }

    private int? ReadHexPair(ref int offset) => (ReadHexDigit(ref offset) * 16) + ReadHexDigit(ref offset);

    /// <summary>Stops after the first character that makes the number wrong, which is where the error text ends.</summary>
    private int? ReadHexInBraces(ref int offset)
    {
        offset++;
        var value = ReadHexDigit(ref offset);
        while (value <= CodePoints.Last)
        {
            if (pattern.AsSpan(offset) is ['}', ..])
            {
                offset++;
                return value;
            }

            value = (value * 16) + ReadHexDigit(ref offset);
        }

        return null;
    }

    /// <summary>Reads any one code point, and returns null if it is not a digit.</summary>
    private int? ReadHexDigit(ref int offset)
    {
        var start = offset;
        ReadRune(ref offset);
        return int.TryParse(pattern.AsSpan(start..offset), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var digit)
            ? digit
            : null;
    }

    private int ReadRune(ref int offset)
    {
        Rune.DecodeFromUtf16(pattern.AsSpan(offset), out var character, out var width);
        offset += width;
        return character.Value;
    }

    // Without a closing brace, the match is the rest of the pattern and has no name.
    [GeneratedRegex(@"\G\\[pP](?:\{(?<name>[^}]*)\}|\{.*|(?<name>[\uD800-\uDBFF]?.))?", RegexOptions.Singleline)]
    private static partial Regex UnicodeClassSyntax();

    // A single digit other than 0 would be a back-reference, which RE2 does not have.
    [GeneratedRegex(@"\G\\(?:[0-7]{2,3}|0)")]
    private static partial Regex OctalSyntax();
}
