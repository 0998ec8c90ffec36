namespace NomadNodes.Testing.Records;

/// <summary>The status and the settings of a server.</summary>
public sealed record ServerStatus
{
    /// <summary>Gets the version of NomadNodes.</summary>
    public string Version { get; init; } = "";

    /// <summary>Gets the version of Nomad that nodes, node pools and scheduling follow, such as <c>1.9</c>.</summary>
    public string NomadVersion { get; init; } = "";

    /// <summary>Gets the edition: <c>enterprise</c> or <c>community</c>.</summary>
    public string Edition { get; init; } = "";

    /// <summary>Gets the simulation mode: <c>auto</c> or <c>manual</c>.</summary>
    public string Simulation { get; init; } = "";

    /// <summary>Gets whether requests require ACL tokens.</summary>
    public bool Acl { get; init; }

    /// <summary>Gets the index of the last write.</summary>
    public ulong Index { get; init; }

    /// <summary>Gets the state of the cluster's clock.</summary>
    public NomadClock Clock { get; init; } = new();
}
