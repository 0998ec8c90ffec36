namespace NomadNodes.Testing.Records;

/// <summary>The clutter that was added to a node pool.</summary>
public sealed class NomadClutter
{
    /// <summary>Gets the added nodes. Leave them out where a test counts the nodes of its service.</summary>
    public IReadOnlyList<NomadClutterNode> Nodes { get; init; } = [];

    /// <summary>Gets the added jobs.</summary>
    public IReadOnlyList<NomadClutterJob> Jobs { get; init; } = [];

    /// <summary>Gets the kinds that the pool has already, or for which it has no suitable node.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];
}
