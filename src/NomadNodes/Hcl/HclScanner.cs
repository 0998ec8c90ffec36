namespace NomadNodes.Hcl;

/// <summary>Splits HCL into tokens.</summary>
internal sealed class HclScanner
{
    private readonly HclSource _source;
    private readonly bool _isVersion2;

    public HclScanner(string text, bool isVersion2) => (_source, _isVersion2) = (new HclSource(text, SetError), isVersion2);

    /// <summary>Gets the last error with its position, or null.</summary>
    public string? Error { get; private set; }

    /// <summary>Reads the next token. Comments are tokens, too. After the end of the text, all tokens are of the type EOF.</summary>
    public HclToken Scan()
    {
        var first = _source.Next();
        while (HclCharacters.IsBlank(first))
        {
            first = _source.Next();
        }

        var position = _source.Position;
        var start = first == HclSource.Eof ? _source.Offset : _source.Offset - (first > 0xFFFF ? 2 : 1);
        var value = "";
        var kind = KindOf(first, ref value);
        var written = _source.Since(start);
        return kind switch
        {
            HclTokenKind.String or HclTokenKind.Heredoc => new(kind, written, position, value),
            HclTokenKind.Ident when written is "true" or "false" => new(HclTokenKind.Bool, written, position, written),
            _ => new(kind, written, position, written),
        };
    }

    private HclTokenKind KindOf(int first, ref string value)
    {
        if (HclCharacters.IsLetter(first))
        {
            return ScanName();
        }

        if (HclCharacters.IsDigit(first))
        {
            return HclNumber.Scan(_source, first, SetError);
        }

        switch (first)
        {
            case HclSource.Eof: return HclTokenKind.Eof;
            case '"' when _isVersion2:
                return HclTemplate.ScanString(_source, SetError, out value) ? HclTokenKind.String : HclTokenKind.Illegal;
            case '<' when _isVersion2:
                return HclTemplate.ScanHeredoc(_source, SetError, out value) ? HclTokenKind.Heredoc : HclTokenKind.Illegal;
            case '"': return HclString.Scan(_source, SetError, out value) ? HclTokenKind.String : HclTokenKind.Illegal;
            case '#' or '/': return ScanComment(first);
            case '<': return HclHeredoc.Scan(_source, SetError, out value) ? HclTokenKind.Heredoc : HclTokenKind.Illegal;
            case '[': return HclTokenKind.LBrack;
            case ']': return HclTokenKind.RBrack;
            case '{': return HclTokenKind.LBrace;
            case '}': return HclTokenKind.RBrace;
            case ',': return HclTokenKind.Comma;
            case '=': return HclTokenKind.Assign;
            case '+': return HclTokenKind.Add;
            case '.': return HclCharacters.IsDigit(_source.Peek()) ? HclNumber.ScanFraction(_source) : HclTokenKind.Period;
            case '-': return HclCharacters.IsDigit(_source.Peek()) ? HclNumber.Scan(_source, _source.Next(), SetError) : HclTokenKind.Sub;
            default:
                SetError("illegal char");
                return HclTokenKind.Illegal;
        }
    }

    private HclTokenKind ScanName()
    {
        var next = _source.Next();
        while (HclCharacters.IsOfName(next))
        {
            next = _source.Next();
        }

        if (next != HclSource.Eof)
        {
            _source.Unread();
        }

        return HclTokenKind.Ident;
    }

    private HclTokenKind ScanComment(int first)
    {
        if (first == '/' && _source.Peek() == '*')
        {
            return ScanLongComment();
        }

        if (first == '/' && _source.Peek() != '/')
        {
            SetError("expected '/' for comment");
            return HclTokenKind.Comment;
        }

        var next = _source.Next();
        while (next is not ('\n' or HclSource.Eof))
        {
            next = _source.Next();
        }

        if (next != HclSource.Eof)
        {
            _source.Unread();
        }

        return HclTokenKind.Comment;
    }

    private HclTokenKind ScanLongComment()
    {
        _source.Next();
        for (var next = _source.Next(); next != HclSource.Eof;)
        {
            var before = next;
            next = _source.Next();
            if (before == '*' && next == '/')
            {
                return HclTokenKind.Comment;
            }
        }

        SetError("comment not terminated");
        return HclTokenKind.Comment;
    }

    private void SetError(string error) => Error = $"At {_source.Position}: {error}";
}

/// <summary>A token of HCL.</summary>
/// <param name="Kind">The type of the token.</param>
/// <param name="Text">The original text with its quotes.</param>
/// <param name="Position">The position of the first character.</param>
/// <param name="Value">The value of a string, heredoc or name. For other tokens, it is the original text.</param>
/// <remarks>It is a class, because a struct would need generic code that is compiled at each start.</remarks>
internal sealed record HclToken(HclTokenKind Kind, string Text, HclPosition Position, string Value)
{
    /// <summary>Gets what a parser holds before it has read a token.</summary>
    public static HclToken None { get; } = new(default, "", default, "");

    /// <summary>Gets the name of the type in error texts.</summary>
    public string KindName => NameOf(Kind);

    /// <summary>Formats the token for error texts.</summary>
    public override string ToString() => $"{Position} {KindName} {Text}";

    private static string NameOf(HclTokenKind kind) => kind.ToString().ToUpperInvariant();
}

/// <summary>The types of tokens. Error texts contain their names in capital letters.</summary>
internal enum HclTokenKind
{
    Illegal,
    Eof,
    Comment,
    Ident,
    Number,
    Float,
    Bool,
    String,
    Heredoc,
    LBrack,
    LBrace,
    Comma,
    Period,
    RBrack,
    RBrace,
    Assign,
    Add,
    Sub,

    /// <summary>This type occurs only in JSON.</summary>
    Colon,

    /// <summary>This type occurs only in JSON.</summary>
    Null,
}

/// <summary>Classifies characters.</summary>
internal static class HclCharacters
{
    public static bool IsBlank(int value) => value is ' ' or '\t' or '\n' or '\r';

    public static bool IsDigit(int value) => value is >= '0' and <= '9';

    public static bool IsHexDigit(int value) => value is >= 0 and < 128 && char.IsAsciiHexDigit((char)value);

    /// <summary>Gets whether a name can begin with the character.</summary>
    public static bool IsLetter(int value) =>
        value == '_'
        || (value is >= 0 and < 128
            ? char.IsAsciiLetter((char)value)
            : System.Text.Rune.IsValid(value) && System.Text.Rune.IsLetter(new(value)));

    /// <summary>Gets whether a name can contain the character after its first one.</summary>
    public static bool IsOfName(int value) => IsLetter(value) || IsDigit(value) || value is '-' or '.'
        || (value >= 128 && System.Text.Rune.IsValid(value) && System.Text.Rune.IsDigit(new(value)));
}
