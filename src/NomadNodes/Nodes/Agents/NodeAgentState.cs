using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>
/// The state of a node's agent. It is not part of the replicated state. What the agent does next, and whether the server can connect to
/// it, follow from it.
/// </summary>
internal sealed record NodeAgentState
{
    public static NodeAgentState Default { get; } = new();

    public AgentPhase Phase { get; init; } = AgentPhase.Running;

    /// <summary>Gets whether the agent has stopped sending heartbeats. It then sends nothing else by itself, either.</summary>
    public bool Silent { get; init; }

    /// <summary>
    /// Gets the time at which the agent stopped or resumed its heartbeats. For a silent agent, it is the time of its last contact with the
    /// server, if that is later. Null if the agent was never silent.
    /// </summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Gets whether the network lets the server connect to the agent.</summary>
    public bool Reachable { get; init; } = true;

    /// <summary>Gets the metadata, or null if it was never changed.</summary>
    public ClientMetadata? Metadata { get; init; }

    /// <summary>Gets the time at which the agent sends its changed metadata to the servers, or null if they have it.</summary>
    public DateTimeOffset? MetadataDueAt { get; init; }

    /// <summary>Gets the time of the last heartbeat, or null before the first one.</summary>
    public DateTimeOffset? LastHeartbeat { get; init; }

    public HostUsage Usage { get; init; } = new();

    /// <summary>Gets the node that the agent will register, or null if it has registered.</summary>
    public Node? AbsentNode => Phase switch
    {
        AgentPhase.Booting booting => booting.Node,
        AgentPhase.Purged purged => purged.Node,
        _ => null,
    };

    /// <summary>Gets what the agent does next at a time that is known, or null. Heartbeats are not such steps.</summary>
    public AgentStep? NextStep => (Phase, MetadataDueAt) switch
    {
        _ when Silent => null,
        (AgentPhase.Purged, _) => null,
        (AgentPhase.Booting booting, _) => new(AgentStepKind.Join, booting.JoinsAt, booting.Order),
        (AgentPhase.Starting starting, var due) when !(due < starting.ReadyAt) =>
            new(AgentStepKind.BecomeReady, starting.ReadyAt, starting.Order),
        (_, { } due) => new(AgentStepKind.SendMetadata, due, Order: 0),
        _ => null,
    };

    /// <summary>Gets whether the server can forward a request. Nomad: it has no connection to a node that it has lost.</summary>
    public bool HasPath(Node node) => Reachable && node.Status is not (NodeStatus.Down or NodeStatus.Disconnected);

    /// <summary>Gets the metadata that the client has, which can be newer than that of its stored node.</summary>
    public ClientMetadata MetadataOf(Node node) => Metadata ?? ClientMetadata.Of(node);

    /// <summary>Returns the state with the same waiting times after the clock has jumped. A silence begins again.</summary>
    public NodeAgentState After(TimeSpan jump, DateTimeOffset now) => this with
    {
        Since = Silent ? now : Since,
        MetadataDueAt = MetadataDueAt + jump,
        Phase = Phase switch
        {
            AgentPhase.Booting booting => booting with { JoinsAt = booting.JoinsAt + jump },
            AgentPhase.Starting starting => starting with { ReadyAt = starting.ReadyAt + jump },
            _ => Phase,
        },
    };
}

/// <summary>Where an agent is in its life.</summary>
internal record AgentPhase
{
    private AgentPhase()
    {
    }

    /// <summary>Gets the phase of an agent that has registered its node and has nothing left to do for its start.</summary>
    public static AgentPhase Running { get; } = new();

    /// <summary>The servers do not know the node yet.</summary>
    /// <param name="Order">Machines that are due at the same time act in this order, which is that of their start.</param>
    public sealed record Booting(Node Node, DateTimeOffset JoinsAt, TimeSpan ReadyAfter, long Order) : AgentPhase;

    /// <summary>The node has joined and is initializing.</summary>
    public sealed record Starting(DateTimeOffset ReadyAt, long Order) : AgentPhase;

    /// <summary>The node was purged, and the agent registers it again at its next heartbeat.</summary>
    public sealed record Purged(Node Node, DateTimeOffset At) : AgentPhase;
}

/// <summary>What an agent does next, and when. Steps with the same time occur in their <paramref name="Order"/>.</summary>
internal sealed record AgentStep(AgentStepKind Kind, DateTimeOffset At, long Order);

internal enum AgentStepKind
{
    Join,
    BecomeReady,
    SendMetadata,
}

/// <summary>The usage that a test has set for a machine, each from 0 to 1. A value that is null is simulated.</summary>
internal sealed record HostUsage(double? Cpu = null, double? Memory = null, double? Disk = null);
