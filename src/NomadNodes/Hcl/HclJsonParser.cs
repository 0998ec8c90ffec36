namespace NomadNodes.Hcl;

/// <summary>
/// Parses the JSON form of HCL 1. Nomad accepts much that is not JSON, so System.Text.Json cannot do this: objects need not be closed,
/// lists need no commas, and the text after the root is ignored.
/// </summary>
internal sealed class HclJsonParser(HclLexer lexer)
{
    /// <exception cref="HclSyntaxException">The text is not valid.</exception>
    public static HclObject Parse(string text)
    {
        var lexer = new HclLexer(text, HclSyntax.Json);

        // The caller has seen that the first token is the opening brace.
        lexer.Read();
        return new HclObject(default, HclFlattening.Of(new HclJsonParser(lexer).ReadFields(depth: 1)));
    }

    /// <summary>
    /// Nomad: after a field, every token but a comma closes the object. A field is dropped if the text ends before its value.
    /// </summary>
    private List<HclItem> ReadFields(int depth)
    {
        var fields = new List<HclItem>();
        do
        {
            if (ReadKeys() is not { } keys || lexer.Read() is not { Kind: not HclTokenKind.End } token)
            {
                break;
            }

            // A label stands for an object, and is copied to each block inside it.
            var value = ReadValue(token, depth + keys.Count - 1)
                ?? throw new HclSyntaxException($"Expected object value, got unknown token: {token.Position} {token.GoName} {token.Text}");
            fields.Add(new HclItem(keys, value));
        }
        while (lexer.Read().Text == ",");

        return fields;
    }

    /// <summary>Reads the name of a field, its labels and the colon. Returns null at the end of the object or of the text.</summary>
    private List<HclToken>? ReadKeys()
    {
        var keys = new List<HclToken>();
        var token = lexer.Read();
        for (; token.Kind is HclTokenKind.String; token = lexer.Read())
        {
            keys.Add(token);
        }

        return (keys.Count, token.Text) switch
        {
            (_, "") or (0, "}") => null,
            ( > 0, ":") => keys,
            _ => throw new HclSyntaxException($"expected: STRING got: {token.GoName}"),
        };
    }

    private List<HclNode> ReadElements(int depth)
    {
        var elements = new List<HclNode>();
        while (lexer.Read() is { Text: not "]" } token)
        {
            if (token.Text != ",")
            {
                // Nomad: a list cannot contain a list.
                var element = token.Text == "[" ? null : ReadValue(token, depth);
                elements.Add(element ?? throw new HclSyntaxException($"unexpected token while parsing list: {token.GoName}"));
            }
        }

        return elements;
    }

    /// <summary>Returns null if no value begins with the token. HCL: <c>null</c> is an empty string.</summary>
    /// <param name="depth">The number of objects, lists and labels around the value.</param>
    private HclNode? ReadValue(HclToken token, int depth) => token switch
    {
        { Text: "{" or "[" } when depth >= HclParser.MaxDepth => throw new HclSyntaxException("nested too deep"),
        { Text: "{" } => new HclObject(default, ReadFields(depth + 1)),
        { Text: "[" } => new HclList(default, ReadElements(depth + 1)),
        { Kind: HclTokenKind.End or HclTokenKind.Punctuation } => null,
        { Kind: HclTokenKind.Null } => new HclLiteral(new HclToken(HclTokenKind.String, "", "", default)),
        _ => new HclLiteral(token),
    };
}
