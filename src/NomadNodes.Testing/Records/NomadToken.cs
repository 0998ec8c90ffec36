namespace NomadNodes.Testing.Records;

/// <summary>An ACL token.</summary>
public sealed record NomadToken : NomadRecord
{
    /// <summary>
    /// Gets the accessor ID, which identifies the token without its secret, for example in the request journal and in drains.
    /// </summary>
    public string AccessorID { get; init; } = "";

    /// <summary>Gets the secret, which clients send in the X-Nomad-Token header.</summary>
    public string SecretID { get; init; } = "";

    /// <summary>Gets the name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the type: <c>client</c> or <c>management</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Gets the names of the policies. A management token has none.</summary>
    public IReadOnlyList<string> Policies { get; init => field = value ?? []; } = [];

    /// <summary>Gets whether the token is valid in all regions.</summary>
    public bool Global { get; init; }

    /// <summary>Gets the time at which the token expires, or null if it does not expire.</summary>
    public DateTimeOffset? ExpirationTime { get; init; }

    /// <summary>Returns the name, the accessor ID and the type in one short line, without the secret.</summary>
    public override string ToString() => $"{Name} ({AccessorID}): {Type}".TrimStart();
}
