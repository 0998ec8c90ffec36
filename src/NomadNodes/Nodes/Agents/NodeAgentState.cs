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

    /// <summary>Gets whether the server can connect to the agent.</summary>
    public bool Reachable { get; init; } = true;

    /// <summary>Gets the metadata, or null if it was never changed.</summary>
    public ClientMetadata? Metadata { get; init; }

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

    /// <summary>Returns the state with the same waiting times after the clock has jumped. A silence begins again.</summary>
    public NodeAgentState After(TimeSpan jump, DateTimeOffset now) => this with
    {
        Since = Silent ? now : Since,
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

/// <summary>The usage that a test has set for a machine, each from 0 to 1. A value that is null is simulated.</summary>
internal sealed record HostUsage(double? Cpu = null, double? Memory = null, double? Disk = null);
