using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The state of a node's agent. It is not part of the replicated state.</summary>
internal sealed record NodeAgentState
{
    public static NodeAgentState Default { get; } = new();

    /// <summary>Gets whether the agent has stopped sending heartbeats.</summary>
    public bool Silent { get; init; }

    /// <summary>
    /// Gets the time at which the agent stopped or resumed its heartbeats. For a silent agent, it is the time of its last contact with the
    /// server, if that is later. Null if the agent was never silent.
    /// </summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Gets whether the server can connect to the agent.</summary>
    public bool Reachable { get; init; } = true;

    /// <summary>Gets the metadata, or null if it was never changed.</summary>
    public ClientMetadata? Metadata { get; init; }

    /// <summary>Gets the time of the last heartbeat, or null before the first one.</summary>
    public DateTimeOffset? LastHeartbeat { get; init; }

    public HostUsage Usage { get; init; } = new();

    /// <summary>Gets the node that the agent registers at its next heartbeat because it was purged, or null.</summary>
    public PurgedNode? Purged { get; init; }
}

/// <summary>The usage that a test has set for a machine, each from 0 to 1. A value that is null is simulated.</summary>
internal sealed record HostUsage(double? Cpu = null, double? Memory = null, double? Disk = null);

/// <summary>The last state of a purged node, and the time of the purge.</summary>
internal sealed record PurgedNode(Node Node, DateTimeOffset At);
