namespace NomadNodes.Testing.Records;

/// <summary>A job that was added as clutter.</summary>
public sealed class NomadClutterJob
{
    /// <summary>Gets the job's ID.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the job's namespace.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>Gets one of <see cref="ClutterKinds"/>.</summary>
    public string Kind { get; init; } = "";
}
