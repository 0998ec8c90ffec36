namespace NomadNodes.Emulator.Journal;

/// <summary>A filter for the journal, which can also select by the response.</summary>
internal sealed record JournalQuery : RequestSelector
{
    /// <summary>Gets the status, or 0 for requests without a response.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the sequence number after which requests match.</summary>
    public long After { get; init; }

    /// <summary>Gets whether the request is still waiting for its response.</summary>
    public bool? IsPending { get; init; }

    public bool Matches(JournalEntry entry) => MatchesResponse(entry) && MatchesHead(entry.Request) && MatchesBody(entry.Body);

    /// <summary>Checks whether the result depends on a part of a request that the journal has redacted or not stored.</summary>
    public bool IsUndecided(JournalEntry entry) => MatchesResponse(entry) && LacksEvidence(entry.Request, entry.Body);

    public override IEnumerable<string> Mismatches(JournalEntry entry)
    {
        string?[] own =
        [
            entry.Sequence > After ? null : $"not after request {After}",
            HasState(entry) ? null : DescribeState(entry),
            HasStatus(entry) ? null : DescribeStatus(entry),
        ];
        return base.Mismatches(entry).Concat(own.OfType<string>());
    }

    protected override IEnumerable<string> Details()
    {
        string?[] own =
        [
            Status is null ? null : $"with status {Status}",
            IsPending switch { true => "waiting for the response", false => "with a response", null => null },
            After == 0 ? null : $"after request {After}",
        ];
        return base.Details().Concat(own.OfType<string>());
    }

    private static string DescribeState(JournalEntry entry) => entry.Status is null ? "has no response yet" : "has its response";

    private string DescribeStatus(JournalEntry entry) =>
        entry.Status is { } status ? $"status {status}, not {Status}" : "has no status yet";

    private bool MatchesResponse(JournalEntry entry) => entry.Sequence > After && HasState(entry) && HasStatus(entry);

    private bool HasState(JournalEntry entry) => IsPending is null || IsPending == entry.Status is null;

    private bool HasStatus(JournalEntry entry) => Status is null || Status == entry.Status;
}
