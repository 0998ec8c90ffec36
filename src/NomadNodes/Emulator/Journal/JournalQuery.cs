using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>A filter for the journal. A request matches if it meets all conditions that are not null.</summary>
internal sealed record JournalQuery
{
    /// <summary>Gets the method, which is not case-sensitive.</summary>
    public string? Method { get; init; }

    public PathPattern? Path { get; init; }

    /// <summary>Gets the status, or 0 for requests without a response.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the accessor ID of the token.</summary>
    public string? Token { get; init; }

    /// <summary>Gets the sequence number after which requests match.</summary>
    public long After { get; init; }

    /// <summary>Gets whether the request is still waiting for its response.</summary>
    public bool? IsPending { get; init; }

    /// <summary>Gets the position of a value in the body.</summary>
    public JsonPointer? Pointer { get; init; }

    /// <summary>Gets the value as a string or as JSON text. Null stands for any value.</summary>
    public string? Value { get; init; }

    // The cheapest conditions are checked first, and the body is parsed last.
    public bool Matches(JournalEntry entry)
    {
        var request = entry.Request;
        return entry.Sequence > After
            && (IsPending is null || IsPending == entry.Status is null)
            && (Status is null || Status == entry.Status)
            && (Method is null || Method.Equals(request.Method, StringComparison.OrdinalIgnoreCase))
            && (Token is null || Token.Equals(request.Token, StringComparison.OrdinalIgnoreCase))
            && (Path is null || Path.Matches(request.Path))
            && (Pointer is null || HasValue(entry.Body));
    }

    private bool HasValue(JournalBody? body)
    {
        if (body?.TryParse(out var document) is not true)
        {
            return false;
        }

        using (document)
        {
            try
            {
                return Pointer!.FindOrNull(document.RootElement) is { } found && (Value is null || JsonPointer.TextOf(found) == Value);
            }
            catch (InvalidOperationException)
            {
                // The value is an escaped unpaired surrogate, which no filter can contain.
                return false;
            }
        }
    }
}
