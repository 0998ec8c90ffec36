namespace NomadNodes.Http;

/// <summary>Something that an example needs. The Swagger page looks for it, and makes it if it is missing.</summary>
/// <param name="Text">What the step does, for the user.</param>
/// <param name="Find">The path of a GET request that succeeds if the thing exists. Placeholders get their examples.</param>
/// <param name="Make">The operation whose example makes the thing, as "METHOD PATH".</param>
internal sealed record DemoStep(string Text, string? Find, string? Make = null)
{
    /// <summary>Gets the JSON members that the found object must have. In a list, one item must have them.</summary>
    public string? Shows { get; init; }

    /// <summary>Gets the body to send in place of the example.</summary>
    public string? Body { get; init; }

    /// <summary>Gets the member of the found object that replaces the example's next ID.</summary>
    public string? Copy { get; init; }

    /// <summary>Gets the member of the example's body that receives the copy, if the copy is not an ID.</summary>
    public string? Into { get; init; }

    /// <summary>Gets whether the job is sent with new metadata, because an unchanged job starts nothing.</summary>
    public bool IsNewVersion { get; init; }

    /// <summary>Gets whether the thing appears only after some seconds of the cluster's time.</summary>
    public bool TakesTime { get; init; }

    /// <summary>Gets whether the page authorizes itself with the secret in the example of <see cref="Make"/>.</summary>
    public bool Authorizes { get; init; }
}
