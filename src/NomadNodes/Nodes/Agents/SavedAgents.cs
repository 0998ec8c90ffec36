using System.Collections.Immutable;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>The agents of a cluster, as they pass from one state to the next. A machine does not notice what the server does.</summary>
/// <param name="States">The states that differ from the default.</param>
/// <param name="Ended">The machines that are off and have no node.</param>
/// <param name="Boots">The number of boots, which gives each its order.</param>
internal sealed record SavedAgents(IReadOnlyDictionary<UuidKey, NodeAgentState> States, ImmutableHashSet<UuidKey> Ended, long Boots)
{
    public static SavedAgents None { get; } = new(ImmutableDictionary<UuidKey, NodeAgentState>.Empty, [], 0);

    /// <summary>
    /// Infers the agents of a state that a new process has loaded, because they are not stored. A machine whose node is down or
    /// disconnected for missed heartbeats is off. The client of this agent starts with the process.
    /// </summary>
    public static SavedAgents InferFrom(Snapshot stored, DateTimeOffset now)
    {
        var ownClient = LocalClients.IdOf(stored.Identity.ServerId);
        var states = new Dictionary<UuidKey, NodeAgentState>();
        foreach (var (id, row) in stored.Nodes.Rows)
        {
            if (id != ownClient
                && row.Record.Status is NodeStatus.Down or NodeStatus.Disconnected
                && NodeStatusRules.MissedHeartbeatAt(row.Record) is not null)
            {
                states[id] = new NodeAgentState { Phase = new AgentPhase.Off(), Since = now };
            }
        }

        return None with { States = states };
    }

    /// <summary>A restart of the server ends the faults that a test has set.</summary>
    public SavedAgents ForRestart() => this with { States = States.ToDictionary(agent => agent.Key, agent => WithoutFaults(agent.Value)) };

    /// <summary>Returns the agents after only the state of the servers was restored.</summary>
    public SavedAgents AfterRestoreAsNomad(Snapshot previous, Snapshot restored, DateTimeOffset now)
    {
        var states = new Dictionary<UuidKey, NodeAgentState>();
        var ended = Ended.ToBuilder();
        foreach (var (id, row) in restored.Nodes.Rows)
        {
            states[id] = ended.Remove(id)
                ? new NodeAgentState { Phase = new AgentPhase.Off(), Since = now }
                : WithNode(States.GetValueOrDefault(id, NodeAgentState.Default), previous.Nodes.Find(id)?.Record, row.Record, now);
        }

        foreach (var (id, state) in States.Where(agent => restored.Nodes.Find(agent.Key) is null))
        {
            switch (state.Phase)
            {
                case AgentPhase.Booting or AgentPhase.Purged or AgentPhase.Off { PurgedNode: not null }:
                    states[id] = state;
                    break;
                case AgentPhase.Off { Boot: { } boot }:
                    states[id] = state.AsNewMachine(boot);
                    break;
                case AgentPhase.Off:
                    ended.Add(id);
                    break;
            }
        }

        return new SavedAgents(states, ended.ToImmutable(), Boots);
    }

    private static NodeAgentState WithoutFaults(NodeAgentState state) => new()
    {
        Phase = state.Phase,
        Since = state.IsOff ? state.Since : null,
        ReportedStatus = state.ReportedStatus,
        StartIndex = state.StartIndex,
        RestartIndex = state.RestartIndex,
        StartedAt = state.StartedAt,
        DriversAtStart = state.DriversAtStart,
        // A node that is returning becomes ready only if its agent is known to send heartbeats.
        LastHeartbeat = state.LastHeartbeat,
        // A change that has not reached the node keeps the time at which it is due.
        Metadata = state.MetadataDueAt is null ? null : state.Metadata,
        MetadataDueAt = state.MetadataDueAt,
    };

    /// <param name="before">The node before the restore, or null.</param>
    private static NodeAgentState WithNode(NodeAgentState state, Node? before, Node restored, DateTimeOffset now)
    {
        switch (state.Phase)
        {
            case AgentPhase.Booting:
                return NodeAgentState.Default;
            case AgentPhase.Purged purged:
                return WithNode(state with { Phase = AgentPhase.Running }, purged.Node, restored, now);
            case AgentPhase.Off off:
                return state with { Phase = off with { PurgedNode = null }, ReportedStatus = null };
        }

        // The next heartbeat of an agent that has completed its start corrects the status.
        var hasStarted = before is { Status: not NodeStatus.Initializing } && state.ReportedStatus is null;
        return state with
        {
            LastHeartbeat = hasStarted && restored.Status == NodeStatus.Initializing ? now : state.LastHeartbeat,
            IsSilencedInDrain = state.IsSilencedInDrain && NodeAgentState.HasUnfinishedDrain(restored),
            ReportedStatus = state.ReportedStatus == restored.Status ? state.ReportedStatus : null,
        };
    }
}
