namespace NomadNodes.Hcl;

/// <summary>A word, a literal or a punctuation mark.</summary>
/// <param name="Text">The token as it is written.</param>
/// <param name="Value">The content of a string or a heredoc. For other tokens, it is their text.</param>
internal sealed record HclToken(HclTokenKind Kind, string Text, string Value, HclPosition Position)
{
    /// <summary>Gets the name of the token's type in Nomad's error texts.</summary>
    public string GoName => Text switch
    {
        "" => "EOF",
        "{" => "LBRACE",
        "}" => "RBRACE",
        "[" => "LBRACK",
        "]" => "RBRACK",
        "," => "COMMA",
        "." => "PERIOD",
        ":" => "COLON",
        "=" => "ASSIGN",
        "+" => "ADD",
        "-" => "SUB",
        _ => Kind.ToString().ToUpperInvariant(),
    };
}

internal enum HclTokenKind
{
    End,
    Punctuation,
    Ident,
    Bool,
    Null,
    Number,
    Float,
    String,
    Heredoc,
}
