using System.Diagnostics.CodeAnalysis;
using NomadNodes.Filtering.Parsing;

namespace NomadNodes.Filtering;

/// <summary>Parses filter expressions, the language of the <c>filter</c> parameter in Nomad's API.</summary>
public static class Filter
{
    /// <summary>Parses an expression.</summary>
    /// <param name="text">The expression. Unpaired surrogates count as bytes that are not valid UTF-8.</param>
    /// <exception cref="FilterSyntaxException">The expression is empty or not valid.</exception>
    public static FilterExpression Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return Parse(GoText.Encode(text));
    }

    /// <summary>Parses an expression.</summary>
    /// <param name="utf8">The expression in UTF-8. Bytes that are not valid UTF-8 cause errors.</param>
    /// <exception cref="FilterSyntaxException">The expression is empty or not valid.</exception>
    public static FilterExpression Parse(ReadOnlySpan<byte> utf8) =>
        TryParse(utf8, out var expression, out var error) ? expression : throw new FilterSyntaxException(error);

    /// <summary>Tries to parse an expression.</summary>
    /// <param name="text">The expression. Unpaired surrogates count as bytes that are not valid UTF-8.</param>
    /// <param name="expression">The parsed expression.</param>
    /// <param name="error">The message that <see cref="FilterSyntaxException"/> would have.</param>
    public static bool TryParse(string text, [NotNullWhen(true)] out FilterExpression? expression, [NotNullWhen(false)] out string? error)
    {
        ArgumentNullException.ThrowIfNull(text);
        return TryParse(GoText.Encode(text), out expression, out error);
    }

    /// <summary>Tries to parse an expression.</summary>
    /// <param name="utf8">The expression in UTF-8. Bytes that are not valid UTF-8 cause errors.</param>
    /// <param name="expression">The parsed expression.</param>
    /// <param name="error">The message that <see cref="FilterSyntaxException"/> would have.</param>
    public static bool TryParse(
        ReadOnlySpan<byte> utf8, [NotNullWhen(true)] out FilterExpression? expression, [NotNullWhen(false)] out string? error) =>
        TryParse(utf8, FilterDialect.None, out expression, out error);

    /// <summary>Tries to parse an expression as an older version of Nomad does.</summary>
    /// <param name="utf8">The expression in UTF-8. Bytes that are not valid UTF-8 cause errors.</param>
    /// <param name="dialect">The parts of the language that the version does not have.</param>
    /// <param name="expression">The parsed expression.</param>
    /// <param name="error">The message that <see cref="FilterSyntaxException"/> would have.</param>
    public static bool TryParse(
        ReadOnlySpan<byte> utf8,
        FilterDialect dialect,
        [NotNullWhen(true)] out FilterExpression? expression,
        [NotNullWhen(false)] out string? error)
    {
        var tree = FilterParser.Parse(utf8, dialect, out error);
        expression = tree is null ? null : new FilterExpression(tree, dialect);
        return tree is not null;
    }
}
