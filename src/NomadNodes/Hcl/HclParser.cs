using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Hcl;

/// <summary>
/// Parses version 1 of HCL: <c>name = value</c>, <c>name "label" { … }</c>, lists and literals. It is as lenient as HCL's own parser. For
/// example, a name with an equals sign and no value ends the text.
/// </summary>
internal sealed class HclParser
{
    // A deeper text could overflow the stack.
    private const int MaxDepth = 500;

    private readonly HclScanner _scanner;
    private readonly bool _isVersion2;
    private HclToken _token = HclToken.None;
    private bool _isBuffered;
    private bool _isOver;
    private int _depth;
    private string? _error;

    private HclParser(string text, bool isVersion2) => (_scanner, _isVersion2) = (new HclScanner(text, isVersion2), isVersion2);

    /// <summary>Parses a text.</summary>
    /// <param name="text">The text. It is JSON if the first character after white space is a brace, and otherwise HCL.</param>
    /// <param name="root">The items of the text.</param>
    /// <param name="error">The error with its position.</param>
    public static bool TryParse(string text, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error)
    {
        if (text.AsSpan().TrimStart() is ['{', ..])
        {
            return HclJson.TryParse(text, out root, out error);
        }

        return new HclParser(text.Replace("\r\n", "\n", StringComparison.Ordinal), isVersion2: false).TryRead(out root, out error);
    }

    /// <summary>
    /// Parses a text in version 2 of HCL whose values are literals. Strings follow <see cref="HclTemplate"/>, and a value can be a name,
    /// such as <c>null</c>. The rules for blocks and separators are the more lenient ones of version 1.
    /// </summary>
    public static bool TryParseVersion2(string text, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error) =>
        new HclParser(text, isVersion2: true).TryRead(out root, out error);

    private bool TryRead([NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error)
    {
        var items = ReadItems(isInObject: false);
        // HCL: an error of the scanner takes precedence over an error of the parser.
        error = _scanner.Error ?? _error;
        root = error is null ? new HclObject(new(1, 1), items) : null;
        return error is null;
    }

    private List<HclItem> ReadItems(bool isInObject)
    {
        var items = new List<HclItem>();
        while (_error is null)
        {
            if (isInObject && Peek().Kind == HclTokenKind.RBrace)
            {
                break;
            }

            _isOver = false;
            if (ReadItem() is not { } item)
            {
                break;
            }

            items.Add(item);
            if (Take().Kind != HclTokenKind.Comma)
            {
                _isBuffered = true;
            }
        }

        return items;
    }

    /// <summary>Returns null at the end of the text and after an error.</summary>
    private HclItem? ReadItem()
    {
        var keys = ReadKeys();
        if (_error is not null || (keys.Count == 0 && _isOver))
        {
            return null;
        }

        var value = _token.Kind switch
        {
            HclTokenKind.Assign => ReadValue(),
            HclTokenKind.LBrace => ReadObject(),
            _ => Fail<HclNode>(
                $"key '{string.Join(' ', keys.Select(key => key.Text))}' expected start of object ('{{') or assignment ('=')"),
        };
        return value is null ? null : new HclItem(keys, value);
    }

    private List<HclToken> ReadKeys()
    {
        var keys = new List<HclToken>();
        while (true)
        {
            switch (Take().Kind)
            {
                case HclTokenKind.Ident or HclTokenKind.String:
                case HclTokenKind.Bool when _isVersion2:
                    keys.Add(_token);
                    continue;
                case HclTokenKind.Eof:
                    _isOver = true;
                    break;
                case HclTokenKind.Assign when keys.Count > 1:
                    Fail($"nested object expected: LBRACE got: {_token.KindName}");
                    break;
                case HclTokenKind.Assign when keys.Count == 0:
                    Fail("no object keys found!");
                    break;
                case HclTokenKind.LBrace when keys.Count == 0:
                    Fail($"expected: IDENT | STRING got: {_token.KindName}");
                    break;
                case HclTokenKind.Assign or HclTokenKind.LBrace:
                    break;
                // HCL: a name before a closing brace is an item without a value.
                case HclTokenKind.RBrace when keys.Count > 0:
                    break;
                case HclTokenKind.Illegal:
                    Fail("illegal character");
                    break;
                default:
                    Fail($"expected: IDENT | STRING | ASSIGN | LBRACE got: {_token.KindName}");
                    break;
            }

            return keys;
        }
    }

    private HclNode? ReadValue() => Take().Kind switch
    {
        HclTokenKind.Number or HclTokenKind.Float or HclTokenKind.Bool or HclTokenKind.String or HclTokenKind.Heredoc =>
            new HclLiteral(_token),
        HclTokenKind.Ident when _isVersion2 => new HclLiteral(_token),
        HclTokenKind.LBrace => ReadObject(),
        HclTokenKind.LBrack => ReadList(),
        HclTokenKind.Eof => null,
        _ => Fail<HclNode>($"Unknown token: {_token}"),
    };

    private HclObject? ReadObject()
    {
        var start = _token.Position;
        if (!Enter())
        {
            return null;
        }

        var items = ReadItems(isInObject: true);
        _depth--;
        if (_error is not null)
        {
            return null;
        }

        return Take().Kind == HclTokenKind.RBrace
            ? new HclObject(start, items)
            : Fail<HclObject>($"object expected closing RBRACE got: {_token.KindName}");
    }

    private HclList? ReadList()
    {
        var start = _token.Position;
        if (!Enter())
        {
            return null;
        }

        var items = new List<HclNode>();
        var needsComma = false;
        while (Take().Kind != HclTokenKind.RBrack)
        {
            if (needsComma && _token.Kind != HclTokenKind.Comma)
            {
                return Fail<HclList>($"error parsing list, expected comma or list end, got: {_token.KindName}");
            }

            needsComma = _token.Kind != HclTokenKind.Comma;
            if (!needsComma)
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
        return new HclList(start, items);
    }

    private HclNode? ReadElement()
    {
        var start = _token;
        switch (start.Kind)
        {
            case HclTokenKind.Bool or HclTokenKind.Number or HclTokenKind.Float or HclTokenKind.String or HclTokenKind.Heredoc:
                return new HclLiteral(start);
            case HclTokenKind.LBrace:
                return ReadObject() ?? FailWithin(start, "object");
            case HclTokenKind.LBrack:
                return ReadList() ?? FailWithin(start, "list");
            default:
                return Fail<HclNode>($"unexpected token while parsing list: {start.KindName}");
        }
    }

    private bool Enter()
    {
        if (++_depth > MaxDepth)
        {
            Fail("nested too deep");
        }

        return _error is null;
    }

    private HclToken Peek()
    {
        Take();
        _isBuffered = true;
        return _token;
    }

    private HclToken Take()
    {
        if (_isBuffered)
        {
            _isBuffered = false;
            return _token;
        }

        do
        {
            _token = _scanner.Scan();
        }
        while (_token.Kind == HclTokenKind.Comment && _scanner.Error is null);
        return _token;
    }

    private void Fail(string what) => _error ??= $"At {_token.Position}: {what}";

    private T? Fail<T>(string what)
        where T : class
    {
        Fail(what);
        return null;
    }

    private HclNode? FailWithin(HclToken start, string kind)
    {
        if (_error is not null)
        {
            _error = $"At {start.Position}: error while trying to parse {kind} within list: {_error}";
        }

        return null;
    }
}
