namespace NomadNodes.Http;

/// <summary>
/// The metadata of an endpoint with its template in Go's terms. <c>/v1/nodes</c> matches only that path, <c>/v1/node/{id}</c> matches
/// everything below <c>/v1/node/</c>, and <c>/v1/node/{id}/drain</c> matches the paths below it that end in <c>/drain</c>.
/// Nomad: <c>/v1/node/drain</c> refers to the node with the ID "drain", and <c>/v1/node/%2Fdrain</c> drains the node with an empty ID.
/// </summary>
/// <param name="Prefix">The text before the parameter, or the whole path if there is no parameter.</param>
/// <param name="Parameter">The name of the parameter, or null.</param>
/// <param name="Suffix">The text after the parameter including its slash, or an empty string.</param>
internal sealed record GoRoute(string Prefix, string? Parameter = null, string Suffix = "")
{
    public string Template => Parameter is null ? Prefix : $"{Prefix}{{{Parameter}}}{Suffix}";

    /// <exception cref="InvalidOperationException">Go's router cannot express the template.</exception>
    public static GoRoute Parse(string template) => ("/" + template.Trim('/')).Split('{', '}') switch
    {
        [var path] => new GoRoute(path),
        [[.., '/'] prefix, var name, ("" or ['/', ..]) and var suffix] => new GoRoute(prefix, name, suffix),
        _ => throw new InvalidOperationException($"{template}: a template can have at most one parameter, which must be a whole segment."),
    };

    public bool IsSubtreeOf(string path) => Parameter is not null && path.StartsWith(Prefix, StringComparison.Ordinal);

    public bool Matches(string path) =>
        Parameter is null ? path == Prefix : IsSubtreeOf(path) && Rest(path).EndsWith(Suffix, StringComparison.Ordinal);

    /// <summary>Gets the decoded value of the parameter. It can contain slashes or be empty.</summary>
    public string ValueIn(string path) => Rest(path)[..^Suffix.Length].ToString();

    private ReadOnlySpan<char> Rest(string path) =>
        path.Contains('%') ? PercentText.Decode(path.AsSpan(Prefix.Length), plusIsSpace: false) : path.AsSpan(Prefix.Length);
}
