using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Journal;

/// <summary>Describes recorded requests after a timeout or a failed check, to help the user find the reason.</summary>
internal static class MissedRequests
{
    // A failed check shows at most this many requests. GET /_emulator/requests lists the others.
    public const int Shown = 10;

    /// <param name="journal">The journal whose latest requests are listed.</param>
    /// <param name="result">A sentence that describes the reason of the timeout.</param>
    public static IReadOnlyList<string> Describe(RequestJournal journal, string result)
    {
        var all = journal.Read(new JournalQuery()).Entries;
        return [$"{result} {Extent(all.Count, "newest")}", .. all.TakeLast(Shown).Select(Describe)];
    }

    /// <summary>Lists the requests that come nearest to a selector, each with the conditions that do not hold.</summary>
    /// <param name="result">A sentence that says what is missing.</param>
    public static IReadOnlyList<string> Nearest(RequestJournal journal, RequestSelector selector, string result)
    {
        var page = journal.Read(new JournalQuery());
        var nearest = page.Entries
            .Select(entry => (Entry: entry, Distance: DistanceOf(entry, selector), Mismatches: selector.Mismatches(entry).ToList()))
            .OrderBy(one => (one.Distance, one.Mismatches.Count, -one.Entry.Sequence))
            .Take(Shown)
            .OrderBy(one => (one.Distance, one.Mismatches.Count, one.Entry.Sequence))
            .Select(one => Describe(one.Entry) + (one.Mismatches.Count == 0 ? "" : $" ({string.Join("; ", one.Mismatches)})"));
        var dropped = page.Dropped == 0 ? "" : $" {Dropped(journal, page)}";
        return [$"{result}{dropped} {Extent(page.Entries.Count, "nearest")}", .. nearest];
    }

    public static string Dropped(RequestJournal journal, JournalPage page) => page.HasDroppedForSize
        ? $"The journal has dropped {Requests(page.Dropped)}, because it keeps only 64 MB unless Journal:Capacity is set."
        : $"The journal has dropped {Requests(page.Dropped)}, because Journal:Capacity is {journal.Capacity}.";

    public static string Describe(JournalEntry entry)
    {
        var became = entry.Status switch
        {
            null => "waiting for the response",
            JournalEntry.NoResponse => "no response",
            var status => status.Value.ToString(CultureInfo.InvariantCulture),
        };
        var error = NamedCondition.Shorten(entry.Error?.ReplaceLineEndings(" ") ?? "");
        return $"{entry.Sequence}: {entry.Request.Method} {entry.Request.Target}: {became} {error}".TrimEnd()
            + (entry.TookEffectDespiteFailure ? WriteEffectText.TookEffect : "");
    }

    // A request with another value at the pointer is nearer than one without that field, such as each poll of the service.
    private static (bool HasOtherPath, bool LacksField) DistanceOf(JournalEntry entry, RequestSelector selector) =>
        (!selector.HasPath(entry.Request), selector.Pointer is { } pointer && entry.Body?.Find(pointer).Exists is not true);

    private static string Extent(int count, string which) =>
        $"The journal contains {Requests(count)}{(count > Shown ? $"; the {which} {Shown}" : "")}{(count > 0 ? ":" : ".")}";

    private static string Requests(long count) => $"{count} {(count == 1 ? "request" : "requests")}";
}
