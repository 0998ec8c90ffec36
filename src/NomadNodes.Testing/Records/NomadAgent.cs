namespace NomadNodes.Testing.Records;

/// <summary>The state of a node's agent.</summary>
public sealed record NomadAgent
{
    /// <summary>Gets the ID of the node.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the name of the node.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the status of the node, or <c>booting</c> before it has joined.</summary>
    public string Status { get; init; } = "";

    /// <summary>Gets whether the agent has stopped sending heartbeats.</summary>
    public bool Silent { get; init; }

    /// <summary>Gets whether the server can connect to the agent.</summary>
    public bool Reachable { get; init; }

    /// <summary>Gets the time of the last heartbeat, or null before the first one.</summary>
    public DateTimeOffset? LastHeartbeat { get; init; }

    /// <summary>Gets the time at which the node of a machine that boots or reboots joins, or null if it has joined.</summary>
    public DateTimeOffset? JoinsAt { get; init; }

    /// <summary>Gets the time at which the node of a booting machine is ready, or null if the boot has ended.</summary>
    public DateTimeOffset? ReadyAt { get; init; }
}
