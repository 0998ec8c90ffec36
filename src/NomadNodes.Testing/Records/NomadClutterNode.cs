namespace NomadNodes.Testing.Records;

/// <summary>A node that was added as clutter.</summary>
public sealed class NomadClutterNode
{
    /// <summary>Gets the node's ID.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the node's name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets one of <see cref="ClutterKinds"/>.</summary>
    public string Kind { get; init; } = "";
}
