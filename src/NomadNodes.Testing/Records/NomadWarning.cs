namespace NomadNodes.Testing.Records;

/// <summary>A mistake of a client that a real Nomad accepts silently.</summary>
public sealed record NomadWarning
{
    /// <summary>Gets the kind, one of <see cref="WarningKinds"/> or, for a hint, of <see cref="HintKinds"/>.</summary>
    public string Kind { get; init; } = "";

    /// <summary>Gets how many requests have shown the mistake, or how many nodes it has affected.</summary>
    public long Count { get; init; }

    /// <summary>Gets what was seen, the first request that showed it, and what to do instead.</summary>
    public string Text { get; init; } = "";

    /// <summary>Gets the method and the target of that request, or null if no request is known.</summary>
    public string? Request { get; init; }

    /// <summary>Gets the cluster's time at which the mistake was first seen.</summary>
    public DateTimeOffset Time { get; init; }
}
