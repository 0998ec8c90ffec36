using NomadNodes.Filtering.Patterns;

namespace NomadNodes.Filtering;

/// <summary>A regular expression with the syntax and semantics of RE2. The time of a match is linear in the length of the text.</summary>
public sealed class RegularExpression
{
    private readonly Pattern _pattern;

    private RegularExpression(Pattern pattern) => _pattern = pattern;

    /// <summary>Parses an expression. Returns null if it is not valid or too large.</summary>
    public static RegularExpression? Parse(string text) =>
        Pattern.Compile(text).Pattern is { } pattern ? new RegularExpression(pattern) : null;

    /// <summary>Returns Go's error text for an expression that cannot be used, or null.</summary>
    public static string? ErrorOf(string text) => Pattern.Compile(text).Error;

    /// <summary>Gets whether the text contains a match. It is false if the text is too complex for the expression.</summary>
    public bool IsMatch(string text) => _pattern.IsMatch(text) ?? false;
}
