using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Hcl;

/// <summary>
/// Parses the JSON form of HCL, in which nested objects are labelled blocks. HCL: the parser is lenient. It accepts a truncated text and
/// does not require the closing brace.
/// </summary>
internal sealed class HclJson
{
    private const int MaxDepth = 500;

    private readonly HclJsonScanner _scanner;
    private HclToken _token = HclToken.None;
    private bool _isOver;
    private int _depth;
    private string? _error;

    private HclJson(string text) => _scanner = new HclJsonScanner(text);

    public static bool TryParse(string text, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error)
    {
        var reader = new HclJson(text);
        reader.Take();
        var items = reader.ReadItems();
        error = reader._scanner.Error ?? reader._error;
        root = error is null ? new HclObject(default, HclFlattening.Of(items)) : null;
        return error is null;
    }

    private List<HclItem> ReadItems()
    {
        var items = new List<HclItem>();
        if (++_depth > MaxDepth)
        {
            Fail("nested too deep");
        }

        while (_error is null && ReadItem() is { } item)
        {
            items.Add(item);
            if (Take().Kind != HclTokenKind.Comma)
            {
                break;
            }
        }

        _depth--;
        return items;
    }

    /// <summary>Returns null at the end of the text or object, and after an error.</summary>
    private HclItem? ReadItem()
    {
        var keys = new List<HclToken>();
        while (Take().Kind == HclTokenKind.String)
        {
            keys.Add(_token);
        }

        if (_token.Kind == HclTokenKind.Eof || (_token.Kind == HclTokenKind.RBrace && keys.Count == 0))
        {
            return End();
        }

        if (_token.Kind == HclTokenKind.Illegal)
        {
            return Fail("illegal");
        }

        if (_token.Kind != HclTokenKind.Colon || keys.Count == 0)
        {
            return Fail($"expected: STRING got: {_token.KindName}");
        }

        return ReadValue() is { } value ? new HclItem(keys, value) : null;
    }

    private HclNode? ReadValue()
    {
        switch (Take().Kind)
        {
            case HclTokenKind.Number or HclTokenKind.Float or HclTokenKind.Bool or HclTokenKind.Null or HclTokenKind.String:
                return Literal();
            case HclTokenKind.LBrace:
                return ReadObject();
            case HclTokenKind.LBrack:
                return ReadList();
            case HclTokenKind.Eof:
                return End();
            default:
                return Fail($"Expected object value, got unknown token: {_token}");
        }
    }

    private HclObject? ReadObject()
    {
        _isOver = false;
        var items = ReadItems();
        return _error is null ? new HclObject(default, items) : null;
    }

    private HclNode? ReadList()
    {
        if (++_depth > MaxDepth)
        {
            return Fail("nested too deep");
        }

        var items = new List<HclNode>();
        while (Take().Kind != HclTokenKind.RBrack)
        {
            if (_token.Kind == HclTokenKind.Comma)
            {
                continue;
            }

            if (ReadElement() is not { } element)
            {
                return null;
            }

            items.Add(element);
        }

        _depth--;
        return new HclList(default, items);
    }

    private HclNode? ReadElement() => _token.Kind switch
    {
        HclTokenKind.Number or HclTokenKind.Float or HclTokenKind.String or HclTokenKind.Bool or HclTokenKind.Null => Literal(),
        HclTokenKind.LBrace => ReadObject(),
        _ => Fail($"unexpected token while parsing list: {_token.KindName}"),
    };

    /// <summary>HCL: null is an empty text.</summary>
    private HclLiteral Literal() => new(_token.Kind is HclTokenKind.Null ? new HclToken(HclTokenKind.String, "", default, "") : _token);

    private HclToken Take() => _isOver ? _token : _token = _scanner.Scan();

    private HclItem? End()
    {
        _isOver = _token.Kind == HclTokenKind.Eof;
        return null;
    }

    private HclItem? Fail(string what)
    {
        _error ??= what;
        return null;
    }
}

/// <summary>Splits JSON into HCL's tokens. They have no position, because HCL does not store one for JSON.</summary>
internal sealed class HclJsonScanner
{
    private readonly HclSource _source;

    public HclJsonScanner(string text) => _source = new HclSource(text, SetError);

    /// <summary>Gets the last error with its position, or null.</summary>
    public string? Error { get; private set; }

    public HclToken Scan()
    {
        var first = _source.Next();
        while (HclCharacters.IsBlank(first))
        {
            first = _source.Next();
        }

        var start = first == HclSource.Eof ? _source.Offset : _source.Offset - (first > 0xFFFF ? 2 : 1);
        var value = "";
        var kind = KindOf(first, ref value);
        var written = _source.Since(start);
        if (kind == HclTokenKind.Ident)
        {
            kind = KindOfWord(written);
        }

        return new(kind, written, default, kind == HclTokenKind.String ? value : written);
    }

    private HclTokenKind KindOf(int first, ref string value)
    {
        if (HclCharacters.IsDigit(first))
        {
            return HclNumber.Scan(_source, first, SetError);
        }

        switch (first)
        {
            case HclSource.Eof: return HclTokenKind.Eof;
            case '"': return HclString.Scan(_source, SetError, out value) ? HclTokenKind.String : HclTokenKind.Illegal;
            case '[': return HclTokenKind.LBrack;
            case ']': return HclTokenKind.RBrack;
            case '{': return HclTokenKind.LBrace;
            case '}': return HclTokenKind.RBrace;
            case ',': return HclTokenKind.Comma;
            case ':': return HclTokenKind.Colon;
            case '.': return HclTokenKind.Period;
            case '-' when HclCharacters.IsDigit(_source.Peek()): return HclNumber.Scan(_source, _source.Next(), SetError);
            default: return ScanWord(first);
        }
    }

    private HclTokenKind ScanWord(int first)
    {
        if (HclCharacters.IsLetter(first))
        {
            while (HclCharacters.IsOfName(_source.Peek()))
            {
                _source.Next();
            }

            return HclTokenKind.Ident;
        }

        SetError("illegal char: " + char.ConvertFromUtf32(System.Text.Rune.IsValid(first) ? first : 0xFFFD));
        return HclTokenKind.Illegal;
    }

    private HclTokenKind KindOfWord(string word)
    {
        if (word is "true" or "false")
        {
            return HclTokenKind.Bool;
        }

        if (word == "null")
        {
            return HclTokenKind.Null;
        }

        SetError("illegal char");
        return HclTokenKind.Illegal;
    }

    private void SetError(string error) => Error = $"{_source.Position}: {error}";
}
