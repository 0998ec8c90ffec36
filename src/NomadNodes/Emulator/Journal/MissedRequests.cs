using System.Globalization;

namespace NomadNodes.Emulator;

/// <summary>Describes the recorded requests after a timeout, to help the user find the reason.</summary>
internal static class MissedRequests
{
    // Only the latest requests are included, because the user can list the others.
    private const int Shown = 10;

    /// <param name="journal">The journal with the recorded requests.</param>
    /// <param name="found">The number of matching requests.</param>
    /// <param name="wanted">The expected number of requests.</param>
    /// <param name="timeout">The timeout.</param>
    public static IReadOnlyList<string> Describe(RequestJournal journal, int found, int wanted, TimeSpan timeout) =>
        Describe(journal, $"{found} of {wanted} requests that match arrived within {DurationText.Of(timeout)}.");

    /// <param name="journal">The journal whose latest requests are listed.</param>
    /// <param name="result">A sentence that describes the reason of the timeout.</param>
    public static IReadOnlyList<string> Describe(RequestJournal journal, string result)
    {
        var all = journal.Read(new JournalQuery()).Entries;
        var first = $"{result} The journal contains {all.Count} "
            + $"{(all.Count == 1 ? "request" : "requests")}{(all.Count > Shown ? $"; the newest {Shown}" : "")}{(all.Count > 0 ? ":" : ".")}";
        return [first, .. all.Skip(all.Count - Shown).Select(Describe)];
    }

    private static string Describe(JournalEntry entry)
    {
        var became = entry.Status switch
        {
            null => "waiting for the response",
            JournalEntry.NoResponse => "no response",
            var status => status.Value.ToString(CultureInfo.InvariantCulture),
        };
        return $"{entry.Sequence}: {entry.Request.Method} {entry.Request.Target}: {became}";
    }
}
