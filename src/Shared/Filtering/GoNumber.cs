namespace NomadNodes.Filtering.Compilation;

/// <summary>A parsed value, or the default value and the reason why the text is not one.</summary>
internal readonly record struct GoNumber<T>(T Value, NumberError Error)
    where T : struct;

internal enum NumberError
{
    None,
    Syntax,
    Range,
}

/// <summary>Parses booleans, and whole numbers in Go's notation, such as <c>0x1F</c>, <c>017</c> and <c>1_000</c>.</summary>
internal static class GoNumber
{
    public static GoNumber<bool> ParseBool(string text) => text switch
    {
        "1" or "t" or "T" or "true" or "True" or "TRUE" => new(true, NumberError.None),
        "0" or "f" or "F" or "false" or "False" or "FALSE" => new(false, NumberError.None),
        _ => new(false, NumberError.Syntax),
    };

    public static GoNumber<long> ParseInt(string text) => WithSignOf(text, ParseUint(WithoutSign(text)));

    public static GoNumber<ulong> ParseUint(string text) => ParseDigits(text, Notation.Of(text));

    /// <summary>Parses decimal digits with an optional sign. Prefixes and underscores are not valid, and <c>017</c> is 17.</summary>
    public static GoNumber<long> ParseDecimalInt(string text) => WithSignOf(text, ParseDecimalUint(WithoutSign(text)));

    /// <summary>Parses decimal digits. Prefixes and underscores are not valid, and <c>017</c> is 17.</summary>
    public static GoNumber<ulong> ParseDecimalUint(string text) => ParseDigits(text, Notation.PlainDecimal);

    /// <summary>Gets Go's text for an error, such as <c>strconv.Atoi: parsing "ten": invalid syntax</c>.</summary>
    /// <param name="function">The name of the function in Go's package strconv.</param>
    public static string Describe(string function, string text, NumberError error) =>
        $"strconv.{function}: parsing {GoText.Quote(text)}: {(error is NumberError.Range ? "value out of range" : "invalid syntax")}";

    /// <summary>Gets whether each underscore of a number is before a digit, and after a digit or a prefix such as <c>0x</c>.</summary>
    public static bool UnderscoresAreFine(string text)
    {
        var number = WithoutSign(text);
        var notation = Notation.Of(number);
        Func<char, bool> isDigit = notation.Radix == 16 ? char.IsAsciiHexDigit : char.IsAsciiDigit;

        // A zero takes the place of the prefix, so that one rule covers both cases.
        var groups = (notation.PrefixLength > 0 ? "0" + number[notation.PrefixLength..] : number).Split('_');
        return groups.Zip(groups.Skip(1)).All(pair => pair is ([.., var before], [var after, ..]) && isDigit(before) && isDigit(after));
    }

    private static GoNumber<ulong> ParseDigits(string text, Notation notation)
    {
        var body = text.AsSpan(notation.PrefixLength);
        var rest = body.TrimStart(notation.Characters);
        var digits = body[..^rest.Length].ToString().Replace("_", "", StringComparison.Ordinal);
        if (digits.Length == 0)
        {
            return new(0, NumberError.Syntax);
        }

        try
        {
            // Nomad: digits that are too many for 64 bits are reported, even if the text has another mistake.
            var value = Convert.ToUInt64(digits, notation.Radix);
            var isValid = rest.IsEmpty && (!text.Contains('_') || UnderscoresAreFine(text));
            return isValid ? new(value, NumberError.None) : new(0, NumberError.Syntax);
        }
        catch (OverflowException)
        {
            return new(0, NumberError.Range);
        }
    }

    private static GoNumber<long> WithSignOf(string text, GoNumber<ulong> magnitude)
    {
        var value = text.StartsWith('-') ? -(Int128)magnitude.Value : magnitude.Value;
        return value < long.MinValue || value > long.MaxValue ? new(0, NumberError.Range) : new((long)value, magnitude.Error);
    }

    private static string WithoutSign(string text) => text is ['+' or '-', ..] ? text[1..] : text;

    private readonly record struct Notation(int Radix, int PrefixLength, string Characters)
    {
        public static Notation PlainDecimal => new(10, 0, "0123456789");

        public static Notation Of(string number) => number switch
        {
            ['0', 'x' or 'X', ..] => new(16, 2, "_0123456789abcdefABCDEF"),
            ['0', 'b' or 'B', ..] => new(2, 2, "_01"),
            ['0', 'o' or 'O', ..] => new(8, 2, "_01234567"),
            ['0', ..] => new(8, 0, "_01234567"),
            _ => new(10, 0, "_0123456789"),
        };
    }
}
