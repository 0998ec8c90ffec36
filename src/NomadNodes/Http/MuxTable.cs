using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace NomadNodes.Http;

/// <summary>The result of routing a path. The default value is an unknown path.</summary>
/// <param name="Methods">The endpoints by method, or null if the path is unknown.</param>
/// <param name="Parameter">The name of the parameter in the pattern, or null.</param>
/// <param name="Value">The decoded value of the parameter. It can contain slashes or be empty.</param>
/// <param name="LacksSlash">Whether only the path with a trailing slash is a route.</param>
internal readonly record struct MuxMatch(MethodTable? Methods, string? Parameter, string? Value, bool LacksSlash = false);

/// <summary>One segment of the route tree.</summary>
internal sealed class MuxNode
{
    private readonly StringComparison _comparison;
    private readonly Dictionary<string, MuxNode> _children;
    private readonly Dictionary<string, MuxNode>.AlternateLookup<ReadOnlySpan<char>> _lookup;

    /// <param name="comparison">How the rest of the path is compared.</param>
    internal MuxNode(StringComparison comparison)
    {
        _comparison = comparison;
        _children = new(StringComparer.FromComparison(comparison));
        _lookup = _children.GetAlternateLookup<ReadOnlySpan<char>>();
    }

    /// <summary>Gets the endpoints of the path that ends with this segment, without a trailing slash.</summary>
    internal MethodTable? Exact { get; private set; }

    /// <summary>Gets the endpoints of all paths below this segment that have no more specific route.</summary>
    internal MuxSubtree? Subtree { get; private set; }

    internal MethodTable MakeExact() => Exact ??= new MethodTable();

    internal MuxSubtree MakeSubtree() => Subtree ??= new MuxSubtree(_comparison);

    internal MuxNode MakeChild(string segment, StringComparison comparison)
    {
        if (!_children.TryGetValue(segment, out var child))
        {
            _children.Add(segment, child = new MuxNode(comparison));
        }

        return child;
    }

    /// <summary>Finds the node of the next segment.</summary>
    /// <param name="segment">The escaped segment. Segments are compared in decoded form.</param>
    internal MuxNode? Child(ReadOnlySpan<char> segment)
    {
        var name = segment.Contains('%') ? PercentText.Decode(segment, plusIsSpace: false) : segment;
        return _lookup.TryGetValue(name, out var child) ? child : null;
    }
}

/// <summary>
/// A route pattern in Go's terms. <c>/v1/nodes</c> matches only that path, <c>/v1/node/{id}</c> matches everything below <c>/v1/node/</c>,
/// and <c>/v1/node/{id}/drain</c> matches the paths below it that end in <c>/drain</c>.
/// </summary>
/// <param name="Segments">The literal segments before the parameter.</param>
/// <param name="Parameter">The name of the parameter, or null if the pattern matches a single path.</param>
/// <param name="Suffix">The text after the parameter including its slash, or an empty string.</param>
internal sealed record MuxPattern(IReadOnlyList<string> Segments, string? Parameter, string Suffix)
{
    internal static MuxPattern Of(RouteEndpoint endpoint)
    {
        var segments = endpoint.RoutePattern.PathSegments;
        var literals = segments.TakeWhile(IsLiteral).Select(Text).ToList();
        if (literals.Count == segments.Count)
        {
            return new MuxPattern(literals, null, "");
        }

        var rest = segments.Skip(literals.Count + 1);
        if (segments[literals.Count].Parts is not [RoutePatternParameterPart parameter] || !rest.All(IsLiteral))
        {
            throw new InvalidOperationException(
                $"{endpoint.DisplayName}: a pattern can have at most one parameter, which must be a whole segment.");
        }

        var suffix = string.Concat(rest.Select(segment => "/" + Text(segment)));
        return new MuxPattern(literals, parameter.Name, suffix);
    }

    private static bool IsLiteral(RoutePatternPathSegment segment) => segment.Parts is [RoutePatternLiteralPart];

    private static string Text(RoutePatternPathSegment segment) => ((RoutePatternLiteralPart)segment.Parts[0]).Content;
}

/// <summary>
/// The endpoints of a route such as <c>/v1/node/</c>, which matches everything below it. The end of the decoded path selects the endpoint.
/// Nomad: <c>/v1/node/drain</c> refers to the node with the ID "drain", and <c>/v1/node/%2Fdrain</c> drains the node with an empty ID.
/// </summary>
internal sealed class MuxSubtree(StringComparison comparison)
{
    private readonly List<Branch> _branches = [];

    internal void Add(MuxPattern pattern, Endpoint endpoint)
    {
        var branch = _branches.Find(known => known.Suffix == pattern.Suffix);
        if (branch is null)
        {
            branch = new Branch(pattern.Suffix, pattern.Parameter, new MethodTable());
            _branches.Add(branch);
            // Longer suffixes come first, because a path that ends in a longer suffix can also end in a shorter one.
            _branches.Sort((one, other) => other.Suffix.Length - one.Suffix.Length);
        }
        branch.Methods.Add(endpoint);
    }

    /// <summary>Selects the endpoints of a path.</summary>
    /// <param name="rest">The escaped path below the subtree.</param>
    internal MuxMatch Match(ReadOnlySpan<char> rest)
    {
        var decoded = rest.Contains('%') ? PercentText.Decode(rest, plusIsSpace: false) : null;
        var text = decoded ?? rest;
        foreach (var (suffix, parameter, methods) in _branches)
        {
            if (text.EndsWith(suffix, comparison))
            {
                return new MuxMatch(
                    methods,
                    parameter,
                    suffix.Length == 0 && decoded is not null ? decoded : text[..^suffix.Length].ToString());
            }
        }
        return default;
    }

    private sealed record Branch(string Suffix, string? Parameter, MethodTable Methods);
}

/// <summary>
/// The routes of a cluster. They are selected like in Go's ServeMux: an exact path takes precedence over a subtree, and a
/// longer subtree over a shorter one. Each segment requires one dictionary lookup, and only the decoded parameter is allocated.
/// </summary>
internal sealed class MuxTable
{
    private readonly MuxNode _root = new(StringComparison.Ordinal);

    internal MuxTable(IEnumerable<Endpoint> endpoints)
    {
        foreach (var endpoint in endpoints.OfType<RouteEndpoint>())
        {
            Add(MuxPattern.Of(endpoint), endpoint);
        }

        _root.MakeExact().Add(UiPages.RootRedirect);
        if (_root.Child("ui")?.Subtree is null)
        {
            Add(new MuxPattern(["ui"], null, ""), UiPages.Disabled, isSubtree: true);
        }
    }

    /// <summary>Selects the endpoints of a path.</summary>
    /// <param name="path">The path in clean and escaped form.</param>
    internal MuxMatch Match(ReadOnlySpan<char> path)
    {
        if (path.Length == 1)
        {
            return new MuxMatch(_root.Exact, null, null);
        }

        var node = _root;
        MuxSubtree? deepest = null;
        var below = 0;
        for (var at = 1; at < path.Length;)
        {
            var length = path[at..].IndexOf('/');
            var next = node.Child(length < 0 ? path[at..] : path.Slice(at, length));
            if (next is null)
            {
                break;
            }

            if (length < 0)
            {
                return next.Exact is not null || next.Subtree is not null ? End(next) : Below(deepest, path[below..]);
            }

            node = next;
            at += length + 1;
            if (node.Subtree is not null)
            {
                (deepest, below) = (node.Subtree, at);
            }
        }
        return Below(deepest, path[below..]);
    }

    /// <summary>Gets whether a path is an emulator path, which a real server does not have.</summary>
    internal static bool IsEmulatorPath(ReadOnlySpan<char> path) =>
        path is ['/', .. var rest] && FirstSegmentOf(rest) is "_emulator" or "openapi" or "swagger";

    private static ReadOnlySpan<char> FirstSegmentOf(ReadOnlySpan<char> path) => path.IndexOf('/') is >= 0 and var end ? path[..end] : path;

    private static MuxMatch End(MuxNode node) => new(node.Exact, null, null, LacksSlash: node.Exact is null);

    private static MuxMatch Below(MuxSubtree? subtree, ReadOnlySpan<char> rest) => subtree?.Match(rest) ?? default;

    private void Add(MuxPattern pattern, Endpoint endpoint, bool isSubtree = false)
    {
        var comparison = pattern.Segments is [var first, ..] && IsEmulatorPath("/" + first)
            ? StringComparison.OrdinalIgnoreCase
            : StringComparison.Ordinal;
        var node = pattern.Segments.Aggregate(_root, (parent, segment) => parent.MakeChild(segment, comparison));
        if (pattern.Parameter is null && !isSubtree)
        {
            node.MakeExact().Add(endpoint);
        }
        else
        {
            node.MakeSubtree().Add(pattern, endpoint);
        }
    }
}
