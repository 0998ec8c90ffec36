using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// A pattern for paths, in which <c>*</c> stands for any text. A path matches in its original form or in its decoded form.
/// </summary>
internal sealed class PathPattern(string pattern)
{
    /// <summary>Checks whether a path matches.</summary>
    /// <param name="path">The path in its original form, without the query.</param>
    public bool Matches(ReadOnlySpan<char> path) =>
        StarGlob.Matches(pattern, path)
        || (path.Contains('%') && PercentText.IsValid(path) && StarGlob.Matches(pattern, PercentText.Decode(path, plusIsSpace: false)));

    /// <summary>Checks whether a path with this start can match. One with escapes can, because its decoded form is not known.</summary>
    public bool MayMatch(ReadOnlySpan<char> start)
    {
        var literal = pattern.AsSpan(0, pattern.Contains('*') ? pattern.IndexOf('*') : pattern.Length);
        return start.Contains('%') || literal.StartsWith(start) || (literal.Length < pattern.Length && start.StartsWith(literal));
    }

    public override string ToString() => pattern;
}
