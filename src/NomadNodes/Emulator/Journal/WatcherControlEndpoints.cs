using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Journal;

/// <summary>The endpoint that waits for clients with blocking queries.</summary>
internal static class WatcherControlEndpoints
{
    public static void MapWatchers(this RouteGroupBuilder control) =>
        control.MapGet("/requests/watchers", WaitAsync).SelectsByQuery().Describe(() => WatcherDocs.Wait);

    private static async Task<ControlResult<WatcherList>> WaitAsync(
        HttpRequest request,
        BlockedReaders readers,
        RequestJournal journal,
        SelectorCheck selectors,
        RouteNames routes,
        UrlSecrets secrets,
        ClusterLifetime lifetime,
        CancellationToken aborted)
    {
        var errors = new List<string>();
        var (path, count, timeout) = RequestsQuery.ReadWatchers(request.Query, selectors, errors);
        if (errors.Count > 0)
        {
            return new ControlError(errors);
        }

        using var end = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        end.CancelAfter(timeout);
        var targets = await readers.WaitForReadersAsync(
            target => path?.Matches(RawTarget.Path(target), routes.Of(target)) ?? true, count, end.Token);
        if (targets.Count >= count)
        {
            return new WatcherList(targets.Select(secrets.Hide).Select(WatcherView.Of));
        }

        if (lifetime.Stopping.IsCancellationRequested)
        {
            return RequestControlEndpoints.Stopping;
        }

        var result =
            $"{targets.Count} of {count} clients had seen the present state and waited for changes within {DurationText.Of(timeout)}.";
        return new ControlError(MissedRequests.Describe(journal, result), StatusCodes.Status408RequestTimeout);
    }
}

internal sealed record WatcherList(IEnumerable<WatcherView> Watchers);

internal sealed record WatcherView(string Path, string Query)
{
    public static WatcherView Of(string target)
    {
        var shown = SecretQuery.Redact(target);
        return new WatcherView(RawTarget.Path(shown).ToString(), RawTarget.Query(shown).TrimStart('?').ToString());
    }
}
