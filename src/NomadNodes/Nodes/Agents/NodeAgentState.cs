using System.Collections.Immutable;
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

    /// <summary>Gets whether a test has stopped the heartbeats of the agent.</summary>
    public bool IsSilenced { get; init; }

    /// <summary>Gets whether the silence began during a drain that has not finished. A manual clock's time cannot tell that.</summary>
    public bool IsSilencedInDrain { get; init; }

    /// <summary>Gets whether the machine hangs for a reason other than the service, which therefore cannot wait for its work.</summary>
    public bool SilenceExcusesService => IsSilenced && !IsSilencedInDrain;

    /// <summary>Gets the reachability that a test has set, or null if it follows from the phase.</summary>
    public bool? ForcedReachable { get; init; }

    public bool IsOff => Phase is AgentPhase.Off;

    /// <summary>Gets whether the process of the agent runs.</summary>
    public bool IsRunning => Phase is not (AgentPhase.Off or AgentPhase.Booting);

    /// <summary>Gets whether the agent sends no heartbeats. It then sends nothing else by itself, either.</summary>
    public bool Silent => IsSilenced || IsOff;

    /// <summary>Gets whether the network lets the server connect to the agent.</summary>
    public bool Reachable => ForcedReachable ?? !IsOff;

    /// <summary>
    /// Gets the time at which the agent stopped or resumed its heartbeats. For a silent agent, it is the time of its last contact with the
    /// server, if that is later. Null if the agent was never silent.
    /// </summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Gets whether the node was expired or purged after the agent had resumed. A manual clock's time cannot tell that.</summary>
    public bool IsLostAfterResuming { get; init; }

    /// <summary>Gets the status that the agent has reported and that its heartbeats repeat, or null for ready.</summary>
    public string? ReportedStatus { get; init; }

    /// <summary>Gets the index of the machine's last start until its client has reported on its tasks, and otherwise 0.</summary>
    public ulong StartIndex { get; init; }

    /// <summary>Gets the index at which the agent last started again, with or without a reboot, or 0 if it never has.</summary>
    public ulong RestartIndex { get; init; }

    /// <summary>Gets the time at which the machine has started again after it was off, or null if it never has.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>Gets the metadata, or null if it was never changed.</summary>
    public ClientMetadata? Metadata { get; init; }

    /// <summary>Gets the time at which the agent sends its changed metadata to the servers, or null if they have it.</summary>
    public DateTimeOffset? MetadataDueAt { get; init; }

    /// <summary>Gets the time of the last heartbeat, or null before the first one.</summary>
    public DateTimeOffset? LastHeartbeat { get; init; }

    public HostUsage Usage { get; init; } = new();

    /// <summary>
    /// Gets what the agent finds out about its drivers at its next start, by their names, or null. It is kept until that start is saved.
    /// </summary>
    public ImmutableDictionary<string, DriverHealth>? DriversAtStart { get; init; }

    /// <summary>Gets the node that the agent will register, or null if it has registered.</summary>
    public Node? AbsentNode => Phase switch
    {
        AgentPhase.Booting booting => booting.Node,
        AgentPhase.Purged purged => purged.Node,
        AgentPhase.Off off => off.PurgedNode,
        _ => null,
    };

    /// <summary>Gets what the agent does next at a time that is known, or null. Heartbeats are not such steps.</summary>
    public AgentStep? NextStep => (Phase, MetadataDueAt) switch
    {
        _ when IsSilenced => null,
        (AgentPhase.Off { Boot: { } boot }, _) => new(AgentStepKind.Start, boot.JoinsAt, boot.Order),
        (AgentPhase.Off or AgentPhase.Purged, _) => null,
        (AgentPhase.Booting booting, _) => new(AgentStepKind.Join, booting.JoinsAt, booting.Order),
        (AgentPhase.Starting starting, var due) when !(due < starting.ReadyAt) =>
            new(AgentStepKind.BecomeReady, starting.ReadyAt, starting.Order),
        (_, { } due) => new(AgentStepKind.SendMetadata, due, Order: 0),
        _ => null,
    };

    /// <summary>Gets whether the server can forward a request. Nomad: it has no connection to a node that it has lost.</summary>
    public bool HasPath(Node node) => Reachable && node.Status is not (NodeStatus.Down or NodeStatus.Disconnected);

    /// <summary>Gets whether the machine has started again, and its client has not reported on its allocations since then.</summary>
    public bool HasLostTasks(Node node) => node.LastAllocUpdateIndex < StartIndex;

    /// <summary>Gets the metadata that the client has, which can be newer than that of its stored node.</summary>
    public ClientMetadata MetadataOf(Node node) => Metadata ?? ClientMetadata.Of(node);

    /// <summary>Returns the node as the agent registers it at its start.</summary>
    public Node AtStart(Node planned, Timestamp now) => (DriversAtStart?.Values ?? [])
        .Where(health => planned.Drivers?.GetValueOrDefault(health.Name) is not null)
        .Aggregate(planned, (node, health) => health.AtStart().ApplyTo(node, now));

    /// <summary>Returns the state of a rebooting machine that has lost its node. The node of the boot has all its metadata.</summary>
    public NodeAgentState AsNewMachine(AgentPhase.Booting boot) => this with { Phase = boot, Metadata = null, MetadataDueAt = null };

    /// <summary>Returns the state with the same waiting times after the clock has jumped. A silence begins again.</summary>
    public NodeAgentState After(TimeSpan jump, DateTimeOffset now) => this with
    {
        Since = Silent ? now : Since,
        MetadataDueAt = MetadataDueAt + jump,
        Phase = Phase switch
        {
            AgentPhase.Booting booting => booting with { JoinsAt = booting.JoinsAt + jump },
            AgentPhase.Starting starting => starting with { ReadyAt = starting.ReadyAt + jump },
            AgentPhase.Purged purged => purged with { At = purged.At + jump },
            AgentPhase.Off { Boot: { } boot } off => off with { Boot = boot with { JoinsAt = boot.JoinsAt + jump } },
            _ => Phase,
        },
    };

    /// <summary>Gets whether a drain has not finished. Its deadline completes it, but stops nothing on a disconnected node.</summary>
    public static bool HasUnfinishedDrain(Node node) =>
        node is { DrainStrategy: not null } or { Status: NodeStatus.Disconnected, LastDrain.Status: DrainStatus.Complete };
}

/// <summary>Where a machine is in its life. It boots, runs, is off, and boots again.</summary>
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

    /// <summary>The node was purged, and the agent registers it again as soon as it notices.</summary>
    /// <param name="NoticesAtOnce">Whether it notices before its next heartbeat.</param>
    public sealed record Purged(Node Node, DateTimeOffset At, bool NoticesAtOnce) : AgentPhase;

    /// <summary>The agent has run, and does not run at present.</summary>
    /// <param name="Boot">The start that a reboot has planned, or null if the machine stays off.</param>
    /// <param name="PurgedNode">The node with which it joins again at its next start, or null if the servers know the node.</param>
    public sealed record Off(Booting? Boot = null, Node? PurgedNode = null) : AgentPhase;
}

/// <summary>What an agent does next, and when. Steps with the same time occur in their <paramref name="Order"/>.</summary>
internal sealed record AgentStep(AgentStepKind Kind, DateTimeOffset At, long Order);

internal enum AgentStepKind
{
    Join,
    Start,
    BecomeReady,
    SendMetadata,
}

/// <summary>The usage that a test has set for a machine, each from 0 to 1. A value that is null is simulated.</summary>
internal sealed record HostUsage(double? Cpu = null, double? Memory = null, double? Disk = null);
