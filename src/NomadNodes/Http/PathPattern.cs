using System.Text.RegularExpressions;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// A pattern for paths, in which <c>*</c> stands for any text, and a placeholder such as <c>:id</c> or <c>{id}</c> for one segment. A path
/// matches in its original form or in its decoded form.
/// </summary>
internal sealed partial class PathPattern(string pattern)
{
    // No pattern has this character, because it would begin a query.
    private const char Segment = '?';

    private readonly string _glob = Placeholder().Replace(pattern, $"{Segment}");
    private readonly string? _route = Placeholder().IsMatch(pattern) ? Placeholder().Replace(pattern, ":id") : null;

    public bool HasWildcard => Start.Length < _glob.Length;

    /// <summary>Gets the text before the first star or placeholder.</summary>
    private string Start => _glob.Split('*', Segment)[0];

    /// <summary>Checks whether a path matches.</summary>
    /// <param name="path">The path in its original form, without the query.</param>
    /// <param name="route">Its route. The name of a route matches all its paths, also if the ID of a job or variable has slashes.</param>
    public bool Matches(ReadOnlySpan<char> path, string route = "") =>
        route == _route
        || MatchesText(path)
        || (path.Contains('%') && PercentText.IsValid(path) && MatchesText(PercentText.Decode(path, plusIsSpace: false)));

    /// <summary>Checks whether a path with this start can match. One with escapes can, because its decoded form is not known.</summary>
    public bool MayMatch(ReadOnlySpan<char> start)
    {
        var literal = Start.AsSpan();
        return start.Contains('%') || literal.StartsWith(start) || (literal.Length < _glob.Length && start.StartsWith(literal));
    }

    /// <summary>Checks whether a path of one of the routes can match.</summary>
    public bool FitsAny(IReadOnlyCollection<string> routes)
    {
        var hasWords = HasWordsAfterWildcard(routes);
        return routes.Any(route => Fits(route, hasWords));
    }

    public override string ToString() => pattern;

    /// <summary>
    /// Gets whether fixed words of a route follow the first wildcard, and not an ID. Otherwise, /v1/node/*/drian would name a pool.
    /// </summary>
    private bool HasWordsAfterWildcard(IReadOnlyCollection<string> routes)
    {
        var afterWildcard = HasWildcard ? _glob[(Start.Length + 1)..] : "";
        var isWholeSegment = Start.EndsWith('/') && afterWildcard.StartsWith('/');
        if (!isWholeSegment)
        {
            return false;
        }

        var standsForId = routes.Any(route => route.StartsWith($"{Start}:id/", StringComparison.Ordinal));
        var endsAsARoute = routes.Any(route => route.Replace("/:id", "").EndsWith(afterWildcard, StringComparison.Ordinal));
        return standsForId || endsAsARoute;
    }

    private bool Fits(string route, bool hasWords)
    {
        // The IDs of jobs and variables can have slashes, so any text can follow.
        if (route.Split('/') is [_, _, "job" or "var", ":id"] || (_glob.Contains('*') && !hasWords))
        {
            return new PathPattern(route).MayMatch(Start);
        }

        if (_glob.Contains('*'))
        {
            return MatchesText(route);
        }

        var (own, others) = (_glob.Split('/'), route.Split('/'));
        // A word in the place of an ID must come before the first placeholder, or /v1/node/:id/drian would name a pool.
        var first = Array.FindIndex(own, segment => segment is [Segment]);
        return own.Length == others.Length && Enumerable.Range(0, own.Length).All(FitsAt);

        bool FitsAt(int at) => own[at] is [Segment] || own[at] == others[at] || (at < first && others[at] is [':', ..]);
    }

    private bool MatchesText(ReadOnlySpan<char> path) => StarGlob.Matches(_glob, path, Segment);

    [GeneratedRegex(@"(?<=/)(?::[A-Za-z_][\w-]*|\{[A-Za-z_][\w-]*\})(?=[/*]|\z)")]
    private static partial Regex Placeholder();
}
