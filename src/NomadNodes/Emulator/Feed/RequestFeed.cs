using NomadNodes.Emulator.Journal;

namespace NomadNodes.Emulator.Feed;

/// <summary>Finds the requests of the journal that have begun or ended since the last call of one feed.</summary>
internal sealed class RequestFeed(RequestJournal journal)
{
    private readonly HashSet<long> _pendingRequests = [];
    private long _lastRequest;
    private long _firstRequest;

    public (List<FeedRequest> Changed, long? First) Read()
    {
        var page = journal.Read(
            new JournalQuery { After = Math.Min(_lastRequest, _pendingRequests.DefaultIfEmpty(long.MaxValue).Min() - 1) });
        var changed = new List<FeedRequest>();
        foreach (var entry in page.Entries)
        {
            var isPending = entry.Duration is null;
            var wasPending = _pendingRequests.Contains(entry.Sequence);
            if (entry.Sequence > _lastRequest || (wasPending && !isPending))
            {
                changed.Add(Describe(entry));
            }

            _ = isPending ? _pendingRequests.Add(entry.Sequence) : _pendingRequests.Remove(entry.Sequence);
        }

        _lastRequest = page.Last;
        _pendingRequests.RemoveWhere(sequence => sequence < page.First);
        if (page.First == _firstRequest)
        {
            return (changed, null);
        }

        _firstRequest = page.First;
        return (changed, page.First);
    }

    private FeedRequest Describe(JournalEntry entry)
    {
        var request = entry.Request;
        return new FeedRequest(
            entry.Sequence,
            journal.TimeOf(request),
            entry.ClusterTime,
            request.Method,
            request.Target,
            entry.Status,
            entry.Duration?.TotalSeconds,
            entry.Fault ?? "",
            entry.Condition ?? "",
            entry.Error ?? "");
    }
}
