using Microsoft.AspNetCore.Http;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Names the route of a path, such as <c>/v1/node/:id/drain</c>. The journal and fault rules need it before routing has selected the
/// endpoint. This type is thread-safe.
/// </summary>
/// <param name="endpoints">Gets the endpoints of the server. It is called at the first use, when they have been built.</param>
internal sealed class RouteNames(Func<IEnumerable<Endpoint>> endpoints)
{
    private readonly Lazy<Table> _table = new(() => new Table(endpoints()));

    /// <summary>Gets the route of a request target, or an empty string if it has none.</summary>
    public string Of(string target)
    {
        var path = RawTarget.Path(target);
        if (GoPath.IsPlain(path))
        {
            return _table.Value.Find(path);
        }

        return PercentText.IsValid(path) ? _table.Value.Find(GoPathMiddleware.ForRouting(GoPath.Escaped(path.ToString()))) : "";
    }

    /// <summary>Returns the error for a name that no route has, or null. A check for such a route would always pass.</summary>
    /// <param name="place">The member or parameter with the name.</param>
    public string? ErrorFor(string place, string? name)
    {
        if (name is null || _table.Value.Names.Contains(name))
        {
            return null;
        }

        // With a placeholder or a star, the name is a misspelled route, and otherwise a path.
        var spelled = name.Replace("/*/", "/:id/", StringComparison.Ordinal);
        var advice = !spelled.Contains("/:id/", StringComparison.Ordinal) && Of(name) is { Length: > 0 } route
            ? $" Did you mean {route}?"
            : Suggestion.Sentence(spelled, _table.Value.Names);
        return $"{place}: '{name}' is not a route. Use the Route of a request in the journal, such as /v1/node/:id/drain.{advice}";
    }

    public bool HasRouteFor(PathPattern path) => path.FitsAny(_table.Value.Names);

    private sealed class Table
    {
        private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _exact;
        private readonly Subtree[] _subtrees;

        public Table(IEnumerable<Endpoint> endpoints)
        {
            List<GoRoute> routes = [.. endpoints.Select(endpoint => endpoint.Metadata.GetMetadata<GoRoute>()).OfType<GoRoute>().Distinct()];
            Names = [.. routes.Select(NameOf)];
            _exact = routes.Where(route => route.Parameter is null).Select(NameOf).ToHashSet().GetAlternateLookup<ReadOnlySpan<char>>();
            _subtrees =
            [
                .. routes
                    .Where(route => route.Parameter is not null)
                    .OrderByDescending(route => (route.Prefix.Length, route.Suffix.Length))
                    .GroupBy(route => route.Prefix)
                    .Select(subtree => new Subtree(subtree.Key, [.. subtree.Select(route => (route.Suffix, NameOf(route)))])),
            ];
        }

        public HashSet<string> Names { get; }

        // The order is that of GoRoutePolicy.
        public string Find(ReadOnlySpan<char> path)
        {
            if (_exact.TryGetValue(path, out var name))
            {
                return name;
            }

            foreach (var subtree in _subtrees)
            {
                if (path.StartsWith(subtree.Prefix))
                {
                    return subtree.Find(path[subtree.Prefix.Length..]);
                }
            }

            return "";
        }

        private static string NameOf(GoRoute route) =>
            route.Parameter is null ? route.Prefix : $"{route.Prefix}:{route.Parameter}{route.Suffix}";
    }

    private sealed record Subtree(string Prefix, (string Suffix, string Name)[] Routes)
    {
        public string Find(ReadOnlySpan<char> rest)
        {
            foreach (var (suffix, name) in Routes)
            {
                if (rest.EndsWith(suffix))
                {
                    return name;
                }
            }

            return "";
        }
    }
}
