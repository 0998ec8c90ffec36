namespace NomadNodes.Testing.Records;

/// <summary>A request that has caused a change.</summary>
public sealed record HistoryRequest
{
    /// <summary>Gets its number in the request journal, or null if it is not recorded there.</summary>
    public ulong? Sequence { get; init; }

    /// <summary>Gets the HTTP method.</summary>
    public string Method { get; init; } = "";

    /// <summary>Gets the path.</summary>
    public string Path { get; init; } = "";

    /// <summary>Returns the request in one line.</summary>
    public override string ToString() => $"{(Sequence is null ? "" : $"request {Sequence}: ")}{Method} {Path}";
}
