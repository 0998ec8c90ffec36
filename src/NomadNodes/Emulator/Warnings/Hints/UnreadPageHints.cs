using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds clients that read the first page of a list again and again, and never the next.</summary>
internal sealed class UnreadPageHints(ClusterWarnings warnings, UrlSecrets secrets) : IDetector, IStatefulService
{
    private const int Limit = 3;
    private const int MaxKept = 1000;

    private readonly Lock _lock = new();
    private Dictionary<int, FirstPage> _pages = [];

    // The hashes of the paths for which a client has sent a token.
    private HashSet<int> _pagedPaths = [];

    /// <summary>Finds the reads of a first page whose next page was never requested, and which are still too few for a hint.</summary>
    public IReadOnlyList<string> FindReadsWithoutHint()
    {
        lock (_lock)
        {
            return [.. _pages.Values.Where(page => page.Hint is null).Select(page => page.FirstRequest).Distinct()];
        }
    }

    // A client that asks for the next page knows of pages, even if that request fails.
    public void OnArrived(HttpContext context, ClassifiedRequest request)
    {
        if (!request.IsRead || !request.IsNextPage)
        {
            return;
        }

        var path = PathOf(request);
        lock (_lock)
        {
            if (_pagedPaths.Count < MaxKept && _pagedPaths.Add(path))
            {
                Withdraw(page => page.Path == path);
            }

            // The set of paths is full, so it cannot show that a client never reads the next page. All hints are withdrawn.
            if (_pagedPaths.Count == MaxKept)
            {
                Withdraw(_ => true);
            }
        }
    }

    public void OnEnded(ClientExchange exchange)
    {
        var request = exchange.Request;
        if (!request.IsRead || !request.HasValue("per_page=") || request.IsNextPage || !exchange.HasSucceeded)
        {
            return;
        }

        var key = QueryKey.Of(exchange.Context, request);
        var token = exchange.Context.Response.Headers["X-Nomad-Nexttoken"].ToString();
        lock (_lock)
        {
            var page = _pages.GetValueOrDefault(key);
            if (token.Length == 0)
            {
                // The list fits on one page. A client that processes the first page until then has seen every element.
                page?.Hint?.Withdraw();
                _pages.Remove(key);
            }
            else if (page?.Hint is { } hint)
            {
                hint.CountAgain();
            }
            else if (page?.Token == token)
            {
                CountAgain(page);
            }
            else if (CanJudge(request))
            {
                _pages[key] = new FirstPage(PathOf(request), token, RequestText.Of(exchange.Context, secrets));
            }
        }
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? new SavedPages(_pages, _pagedPaths) : null;

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            if (replacement.Kind is ReplacementKind.Reset)
            {
                _pages = [];
                _pagedPaths = [];
            }
            else if (replacement.Saved.Find<SavedPages>() is { } earlier)
            {
                _pages = earlier.Pages;
                _pagedPaths = earlier.PagedPaths;
            }
        }
    }

    public void OnCleared()
    {
        lock (_lock)
        {
            _pages = [];
        }
    }

    private static int PathOf(ClassifiedRequest request) => string.GetHashCode(RawTarget.Path(request.Target));

    // A client that asks for one element wants to know whether there is any. One that reverses the list wants the newest ones.
    // Nomad: its command looks up a job by reading the first 20 with the prefix.
    private static bool WantsOnlyTheFirst(ClassifiedRequest request)
    {
        var query = GoQuery.Parse(request.Target);
        return query.Get("per_page") == "1" || query.Get("reverse") == "true" || query.Get("prefix").Length > 0;
    }

    private bool CanJudge(ClassifiedRequest request) =>
        _pages.Count < MaxKept && _pagedPaths.Count < MaxKept && !_pagedPaths.Contains(PathOf(request)) && !WantsOnlyTheFirst(request);

    private void CountAgain(FirstPage page)
    {
        if (++page.Count == Limit)
        {
            var mistake = new Mistake(
                $"The first page of a list was read {Limit} times, and the next page never.",
                page.FirstRequest,
                "Send the header X-Nomad-NextToken of each response as the parameter next_token, until a response has none.");
            page.Hint = warnings.ReportProvisionally(HintKind.UnreadPage, mistake, Limit);
        }
    }

    private void Withdraw(Func<FirstPage, bool> matches)
    {
        foreach (var (key, page) in _pages.Where(one => matches(one.Value)).ToList())
        {
            page.Hint?.Withdraw();
            _pages.Remove(key);
        }
    }

    /// <summary>The reads of a first page that had the same token for the next one.</summary>
    /// <param name="Path">The hash of the path.</param>
    private sealed record FirstPage(int Path, string Token, string FirstRequest)
    {
        public int Count { get; set; } = 1;

        public ProvisionalHint? Hint { get; set; }
    }

    private sealed record SavedPages(Dictionary<int, FirstPage> Pages, HashSet<int> PagedPaths);
}
