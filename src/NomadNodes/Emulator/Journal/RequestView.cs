using System.Globalization;
using NomadNodes.Emulator.Binding;

namespace NomadNodes.Emulator.Journal;

/// <summary>The matching entries and the extent of the journal.</summary>
internal sealed record RequestList(IEnumerable<RequestView> Requests, long Last, long Dropped)
{
    public static RequestList Of(JournalPage page, RequestJournal journal) =>
        new(page.Entries.Select(entry => RequestView.Of(entry, journal)), page.Last, page.Dropped);
}

/// <summary>An entry of the journal as the responses show it.</summary>
internal sealed record RequestView(
    long Sequence,
    DateTimeOffset Time,
    string Method,
    string Path,
    string Query,
    IReadOnlyDictionary<string, string> Headers,
    string Body,
    bool BodyTruncated,
    string Token,
    string Fault,
    string Condition,
    int? Status,
    string Error,
    ulong? Index,
    string? Duration,
    string Route,
    DateTimeOffset ClusterTime,
    bool Accepted)
{
    public static RequestView Of(JournalEntry entry, RequestJournal journal)
    {
        var request = entry.Request;
        var duration = entry.Duration;
        return new RequestView(
            entry.Sequence,
            journal.TimeOf(request),
            request.Method,
            request.Path.ToString(),
            request.Query.ToString(),
            HeadersOf(request),
            entry.Body?.Text ?? "",
            entry.Body?.IsCut ?? false,
            request.Token,
            entry.Fault ?? "",
            entry.Condition ?? "",
            entry.Status,
            entry.Error ?? "",
            ulong.TryParse(entry.Index, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null,
            duration is { } time ? DurationText.Of(time) : null,
            request.Route,
            entry.ClusterTime,
            entry.IsAcceptedWrite);
    }

    // Names that differ only in letter case belong to the same header.
    private static Dictionary<string, string> HeadersOf(ArrivedRequest request)
    {
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, values) in request.Headers)
        {
            headers[name] = values.ToString();
        }

        return headers;
    }
}
