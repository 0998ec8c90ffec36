using System.Buffers;
using System.Text;

namespace NomadNodes.Filtering.Parsing;

/// <summary>A position in a filter. What it looks for and does not find is listed as expected in the error message.</summary>
internal sealed class Scanner(byte[] text)
{
    public SyntaxErrors Errors { get; } = new(text);

    public int Offset { get; set; }

    public ReadOnlySpan<byte> Rest => text.AsSpan(Offset);

    public ReadOnlySpan<byte> Since(int start) => text.AsSpan(start..Offset);

    public bool Take(string literal)
    {
        if (Rest.Length >= literal.Length && Ascii.Equals(Rest[..literal.Length], literal))
        {
            Offset += literal.Length;
            return true;
        }

        Errors.Expect(Offset, literal, isLiteral: true);
        return false;
    }

    public bool Take(Characters characters)
    {
        if (Rune.DecodeFromUtf8(Rest, out var character, out var width) == OperationStatus.Done && characters.Contains(character))
        {
            Offset += width;
            return true;
        }

        Errors.Expect(Offset, characters.Name, isLiteral: false);
        return false;
    }

    /// <summary>Takes as many of the characters as there are. Returns false if there is none.</summary>
    public bool TakeAll(Characters characters)
    {
        var start = Offset;
        while (Take(characters))
        {
        }

        return Offset > start;
    }

    public bool TakeBlanks() => TakeAll(Characters.Blank);

    /// <summary>Takes a word and the blanks that must follow it, or nothing.</summary>
    public bool TakeKeyword(string word)
    {
        var start = Offset;
        return (Take(word) && TakeBlanks()) || BackTo(start);
    }

    /// <summary>Takes a word with the blanks that must be on both sides, or nothing.</summary>
    public bool TakeInfix(string word)
    {
        var start = Offset;
        return (TakeBlanks() && TakeKeyword(word)) || BackTo(start);
    }

    public bool IsAtEnd()
    {
        if (!Rest.IsEmpty)
        {
            Errors.Expect(Offset, SyntaxErrors.EndOfText, isLiteral: false);
        }

        return Rest.IsEmpty;
    }

    /// <summary>Gives up an attempt that began at an offset. Always returns false.</summary>
    public bool BackTo(int start)
    {
        Offset = start;
        return false;
    }
}

/// <summary>A class of characters, with the name that it has in Nomad's messages.</summary>
internal sealed record Characters(string Name, Func<Rune, bool> Contains)
{
    public static Characters Blank { get; } = new(@"[ \t\r\n]", c => c.Value is ' ' or '\t' or '\r' or '\n');

    public static Characters Digit { get; } = new("[0-9]", c => c.Value is >= '0' and <= '9');

    public static Characters NonZeroDigit { get; } = new("[1-9]", c => c.Value is >= '1' and <= '9');

    public static Characters Letter { get; } = new("[a-zA-Z]", c => c.IsAscii && Rune.IsLetter(c));

    public static Characters InName { get; } = new("[a-zA-Z0-9_/]", c => (c.IsAscii && Rune.IsLetterOrDigit(c)) || c.Value is '_' or '/');

    public static Characters InPointer { get; } =
        new(@"[\pL\pN-_.~:|]", c => Rune.IsLetter(c) || Rune.IsNumber(c) || c.Value is '-' or '_' or '.' or '~' or ':' or '|');
}
