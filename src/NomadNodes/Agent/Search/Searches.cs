using System.Text;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Searches all objects by prefix or by a part of their names. Searches never block.</summary>
internal sealed class Searches(StateStore store)
{
    // Nomad's limits: the number of objects that are compared, the number of objects in the response, and the length of a fuzzy text in
    // bytes.
    private const int MaxExamined = 20;
    private const int MaxShown = 100;
    private const int ShortestText = 2;

    /// <summary>Searches IDs by prefix, in one context or in <c>all</c>.</summary>
    public Outcome<SearchResult> ByPrefix(string prefix, string context, string ns, Permissions permissions) =>
        ErrorFor(context, ns, permissions) is { } error
            ? error
            : Run(context, ns, permissions, (scope, one) => MatchPrefix(scope, one, prefix) is { } found ? [found] : []);

    /// <summary>
    /// Searches for parts of names, in one context or in <c>all</c>. Letter case is ignored. Nomad: every caller may search all namespaces,
    /// and finds the objects that they may read.
    /// </summary>
    public Outcome<SearchResult> Fuzzy(string text, string context, string ns, Permissions permissions)
    {
        if (ns != Permission.AllNamespaces && ErrorFor(context, ns, permissions) is { } error)
        {
            return error;
        }

        var length = Encoding.UTF8.GetByteCount(text);
        return length < ShortestText
            ? SearchErrors.ShortText(ShortestText, length)
            : Run(context, ns, permissions, (scope, one) => MatchText(scope, one, text));
    }

    private Outcome<SearchResult> Run(
        string context, string ns, Permissions permissions, Func<SearchScope, SearchContext, IEnumerable<SearchMatches>> find)
    {
        IReadOnlyList<SearchContext> contexts;
        if (context == SearchContexts.Everything)
        {
            contexts = [.. SearchContexts.All.Where(one => permissions.Allow(one.NeedAmongAll(ns)))];
        }
        else if (SearchContexts.Find(context) is { } only)
        {
            contexts = [only];
        }
        else
        {
            return SearchErrors.BadContext(SearchContexts.All.Select(one => one.Name), context);
        }

        var scope = new SearchScope(store.Current, ns, permissions);
        var found = contexts.SelectMany(one => find(scope, one)).ToList();
        return new SearchResult(contexts.Count == 0 ? 0 : contexts.Max(one => one.IndexOf(scope.State)), found);
    }

    /// <summary>
    /// Returns null if the caller may search the context or if the context does not exist. Nomad: a missing permission is reported before
    /// validation errors.
    /// </summary>
    private static ApiError? ErrorFor(string context, string ns, Permissions permissions)
    {
        var isAllowed = context == SearchContexts.Quotas
            ? permissions.Allow(Permission.QuotaRead)
            : SearchContexts.Find(context) is not { } one || permissions.Allow(one.Need(ns));
        return isAllowed ? null : AclErrors.PermissionDenied;
    }

    /// <summary>
    /// Nomad: the lookup uses an even number of characters, and then the whole prefix is compared. Returns null if no ID can begin with the
    /// prefix.
    /// </summary>
    private static SearchMatches? MatchPrefix(SearchScope scope, SearchContext context, string prefix)
    {
        var shortened = context.TakesOddPrefixes || prefix.Count(c => c != '-') % 2 == 0 ? prefix : prefix[..^1];
        if (context.IsByUuid && !UuidPrefix.TryParse(shortened, out _, out _))
        {
            return null;
        }

        var examined = context.Items(scope, shortened).Take(MaxExamined + 1).ToList();
        var matches = examined.Take(MaxExamined).Where(item => item.Id.StartsWith(prefix, StringComparison.Ordinal)).ToList();
        return new SearchMatches(context.Name, matches.Count == 0 ? null : matches, examined.Count > MaxExamined);
    }

    private static IEnumerable<SearchMatches> MatchText(SearchScope scope, SearchContext context, string text)
    {
        if (context.IsNameless)
        {
            var found = MatchPrefix(scope, context, text);
            return [new SearchMatches(context.Name, found?.Items ?? [], found?.IsTruncated == true)];
        }

        var lower = text.ToLowerInvariant();
        var examined = context.Items(scope, "").Take(MaxExamined + 1).ToList();
        var parts = context.Parts?.Invoke(scope, MaxExamined) ?? [];

        // Nomad: a search is truncated only if the last object that it examines matches, and another one follows.
        SearchItem? last = examined.Count > MaxExamined ? examined[MaxExamined - 1] : null;
        return
        [
            Best(context.Name, examined.Take(MaxExamined), lower, isPart: false) with { IsTruncated = last is { } one && Matches(one) },
            .. parts.GroupBy(part => part.Kind, part => part.Item).Select(kind =>
                Best(kind.Key, kind, lower, isPart: true) with { IsTruncated = kind.Any(part => IsOfLast(part) && Matches(part)) }),
        ];

        bool Matches(SearchItem item) => PositionOf(lower, item) >= 0;

        bool IsOfLast(SearchItem part) => last?.Scope is { } job && part.Scope.AsSpan().StartsWith(job);
    }

    private static int PositionOf(string lowerText, SearchItem item) =>
        item.Name.ToLowerInvariant().IndexOf(lowerText, StringComparison.Ordinal);

    /// <summary>Nomad: objects whose name contains the text earlier come first, and then those with shorter names.</summary>
    private static SearchMatches Best(string kind, IEnumerable<SearchItem> items, string text, bool isPart)
    {
        var matches = items
            .Select(item => (Item: item, At: PositionOf(text, item)))
            .Where(match => match.At >= 0)
            .OrderBy(match => match.At).ThenBy(match => match.Item.Name.Length).ThenBy(match => match.Item.Name, Utf8Order.Instance)
            .Take(MaxShown).Select(match => match.Item).ToList();
        return new SearchMatches(kind, matches, false, IsShown: matches.Count > 0, isPart);
    }
}
