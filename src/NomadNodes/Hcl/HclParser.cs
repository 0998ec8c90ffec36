using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Hcl;

/// <summary>Parses HCL to a tree. The error texts are those of Nomad.</summary>
internal sealed class HclParser
{
    /// <summary>The number of objects and lists that can be inside each other. It protects the stack.</summary>
    public const int MaxDepth = 500;

    private readonly HclLexer _lexer;
    private readonly bool _isVersion2;

    /// <summary>The braces and brackets that are not closed yet, from the outside to the inside.</summary>
    private readonly List<HclToken> _open = [];

    private HclParser(string text, HclSyntax syntax) => (_lexer, _isVersion2) = (new HclLexer(text, syntax), syntax is HclSyntax.Version2);

    /// <summary>Parses HCL 1, or JSON if the text begins with a brace.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error) =>
        TryParseAs(text, text.AsSpan().TrimStart() is ['{', ..] ? HclSyntax.Json : HclSyntax.Version1, out root, out error);

    /// <summary>Parses HCL with the strings and heredocs of version 2. A name can be a value, and a boolean can be a key.</summary>
    public static bool TryParseVersion2(string text, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error) =>
        TryParseAs(text, HclSyntax.Version2, out root, out error);

    private static bool TryParseAs(
        string text, HclSyntax syntax, [NotNullWhen(true)] out HclObject? root, [NotNullWhen(false)] out string? error)
    {
        try
        {
            root = syntax switch
            {
                HclSyntax.Json => HclJsonParser.Parse(text),
                HclSyntax.Version1 => new HclParser(text.Replace("\r\n", "\n", StringComparison.Ordinal), syntax).ReadFile(),
                _ => new HclParser(text, syntax).ReadFile(),
            };
            error = null;
            return true;
        }
        catch (HclSyntaxException exception)
        {
            (root, error) = (null, exception.Message);
            return false;
        }
    }

    private HclObject ReadFile() => new(_lexer.Start, ReadItems());

    /// <summary>Reads the items of the file, or those of an object with its closing brace. A comma can follow each item.</summary>
    private List<HclItem> ReadItems()
    {
        var items = new List<HclItem>();
        var isNested = _open.Count > 0;
        var token = _lexer.Read();
        while (token.Kind is not HclTokenKind.End && !(isNested && token.Text == "}"))
        {
            if (ReadItem(token) is { } item)
            {
                items.Add(item);
            }

            token = _lexer.Read();
            token = token.Text == "," ? _lexer.Read() : token;
        }

        // Nomad: this error is one column to the right of the end.
        return isNested && token.Kind is HclTokenKind.End
            ? throw Error(token.Position with { Offset = token.Position.Offset + 1 }, "object expected closing RBRACE got: EOF")
            : items;
    }

    /// <summary>Returns null if the text ends after the equals sign. Nomad: that is no error.</summary>
    private HclItem? ReadItem(HclToken token)
    {
        var keys = new List<HclToken>();
        while (token.Kind is HclTokenKind.Ident or HclTokenKind.String || (_isVersion2 && token.Kind is HclTokenKind.Bool))
        {
            keys.Add(token);
            token = _lexer.Read();
        }

        if (token.Text == "{" && keys.Count > 0)
        {
            return new HclItem(keys, ReadNested(token));
        }

        if (token.Text != "=" || keys.Count != 1)
        {
            throw Error(token.Position, DescribeWrongItem(keys, token));
        }

        var value = _lexer.Read();
        return value.Kind switch
        {
            HclTokenKind.End => null,
            HclTokenKind.Ident when _isVersion2 => new HclItem(keys, new HclLiteral(value)),
            _ => new HclItem(
                keys, ReadValue(value) ?? throw Error(value.Position, $"Unknown token: {value.Position} {value.GoName} {value.Text}")),
        };
    }

    private string DescribeWrongItem(List<HclToken> keys, HclToken next) => (keys.Count, next.Text) switch
    {
        (0, "=") => "no object keys found!",
        (0, "{") => "expected: IDENT | STRING got: LBRACE",
        (_, "=") => "nested object expected: LBRACE got: ASSIGN",
        // Nomad: the error for a pool file does not quote the keys, which can be a value that lacks its equals sign or its quotes.
        ( > 0, "}" or "") when _isVersion2 => "expected start of object ('{') or assignment ('=')",
        ( > 0, "}" or "") => $"key '{string.Join(' ', keys.Select(key => key.Text))}' expected start of object ('{{') or assignment ('=')",
        _ => $"expected: IDENT | STRING | ASSIGN | LBRACE got: {next.GoName}",
    };

    /// <summary>Returns null if no value begins with the token.</summary>
    private HclNode? ReadValue(HclToken token) => token switch
    {
        { Text: "{" or "[" } => ReadNested(token),
        { Kind: HclTokenKind.End or HclTokenKind.Punctuation or HclTokenKind.Ident } => null,
        _ => new HclLiteral(token),
    };

    private HclNode ReadNested(HclToken opening)
    {
        _open.Add(opening);
        if (_open.Count > MaxDepth)
        {
            throw Error(opening.Position, "nested too deep");
        }

        HclNode node = opening.Text == "{" ? new HclObject(opening.Position, ReadItems()) : new HclList(opening.Position, ReadElements());
        _open.RemoveAt(_open.Count - 1);
        return node;
    }

    /// <summary>Reads the elements of a list, and its closing bracket. HCL: additional commas are ignored.</summary>
    private List<HclNode> ReadElements()
    {
        var elements = new List<HclNode>();
        var isSeparated = true;
        while (_lexer.Read() is { Text: not "]" } token)
        {
            if (token.Text != ",")
            {
                elements.Add(isSeparated
                    ? ReadValue(token) ?? throw Error(token.Position, $"unexpected token while parsing list: {token.GoName}")
                    : throw Error(token.Position, $"error parsing list, expected comma or list end, got: {token.GoName}"));
            }

            isSeparated = token.Text == ",";
        }

        return elements;
    }

    // Nomad: the text first names each element of a list that contains the error.
    private HclSyntaxException Error(HclPosition position, string cause)
    {
        var elements = _open.Skip(1)
            .Where((_, outer) => _open[outer].Text == "[")
            .Select(inner => $"At {inner.Position}: error while trying to parse {(inner.Text == "[" ? "list" : "object")} within list: ");
        return new HclSyntaxException($"{string.Concat(elements)}At {position}: {cause}");
    }
}
