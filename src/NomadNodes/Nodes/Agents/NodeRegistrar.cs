using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Registers the nodes that a request describes, or lets their machines boot first.</summary>
internal sealed class NodeRegistrar(
    StateStore store,
    NodeAgentStates states,
    NodeEvaluations evaluations,
    Machines machines,
    Func<Guid> newId,
    CurrentMode mode)
{
    // Without the simulation, the test is the agent, and sends all that an agent does.
    private bool HasSimulatedAgents => mode.Value.Simulation is SimulationMode.Auto;

    /// <summary>
    /// Registers either all nodes or none in one write. Each node has a separate index (<see cref="RequestedNode.OldestFirst"/>). Required
    /// values that are missing are generated. A machine that is off starts.
    /// </summary>
    /// <param name="fills">Whether the other properties of a plausible machine are generated too, by the position of the node.</param>
    /// <param name="boots">The times of the machines that boot, by the position of their nodes.</param>
    /// <param name="restartsAgents">Whether the agents of known nodes have restarted. Otherwise, they only send their nodes again.</param>
    public Task<Outcome<RegisteredNodes>> RegisterAsync(
        IReadOnlyList<Node> nodes,
        IReadOnlyList<bool>? fills = null,
        IReadOnlyList<BootTimes?>? boots = null,
        bool restartsAgents = true) =>
        store.WriteAsync<Outcome<RegisteredNodes>>(write =>
        {
            var settings = mode.Settings;
            var registered = new Node[nodes.Count];
            var metadata = new ClientMetadata?[nodes.Count];
            var isOff = new bool[nodes.Count];
            var isRestart = new bool[nodes.Count];
            var order = RequestedNode.OldestFirst(nodes);
            foreach (var at in order)
            {
                // The nodes are processed one after another, because the list can contain a node twice. The second entry updates the first
                // one.
                var node = RequestedNode.Complete(write, WithSecretOfBoot(nodes[at]), newId, fills?[at] is true, settings);
                var (key, boot) = (UuidKey.Of(node.ID), boots?[at]);
                var known = write.Nodes.Find(key);
                metadata[at] = NodeMetadata.AtRegistration(node, known ?? states.Of(key).AbsentNode, states.Of(key));
                node = metadata[at]?.ApplyTo(node) ?? node;
                isOff[at] = known is not null && states.Of(key).IsOff;
                isRestart[at] = known is not null && !isOff[at] && restartsAgents;
                node = isRestart[at] && HasSimulatedAgents ? DriverHealth.AfterRestart(node, known!, write.Now) : node;
                var hasJoined = boot is not null && known is not null && !isOff[at];
                if ((hasJoined ? NodeAgentErrors.HasJoined(node) : NodeRegistration.Check(write, node)) is { } error)
                {
                    write.Rollback();
                    return error;
                }

                registered[at] = boot?.Joining(node) ?? node;
                if (boot is not { IsAbsentAtFirst: true } && !isOff[at])
                {
                    Register(write, registered[at], isRestart[at]);
                }
            }

            // A rollback does not undo changes of the agents, so they come after the last check.
            foreach (var at in order)
            {
                if (isOff[at])
                {
                    machines.Reboot(write, registered[at], boots?[at] ?? BootTimes.None);
                }
                else
                {
                    RecordRegistration(registered[at], boots?[at], metadata[at], write.Now);
                }

                if (isRestart[at])
                {
                    states.RecordRestart(UuidKey.Of(registered[at].ID), write.Index);
                }
            }

            return new RegisteredNodes(write.Index, registered);
        });

    /// <summary>Registers a node that has passed its checks, and creates the evaluations that it requires.</summary>
    public void Register(WriteTransaction write, Node node, bool isRestart = false)
    {
        var id = UuidKey.Of(node.ID);
        var hasChanged = NodeRegistration.RegisterDescribed(write, states.Of(id).AtStart(node, write.Now)) is not null;
        // Nomad: an agent that starts never sends quite the same node.
        if (hasChanged || (isRestart && HasSimulatedAgents))
        {
            var stored = write.Nodes.Find(id)!;
            evaluations.Create(write, stored, stored.ModifyIndex);
        }
    }

    private Node WithSecretOfBoot(Node sent) =>
        sent is { ID.Length: > 0, SecretID.Length: 0 } && states.Of(UuidKey.Of(sent.ID)).Phase is AgentPhase.Booting booting
            ? sent with { SecretID = booting.Node.SecretID }
            : sent;

    private void RecordRegistration(Node node, BootTimes? boot, ClientMetadata? metadata, Timestamp now)
    {
        if (boot is not null)
        {
            states.Boot(node, boot, now.ToDateTimeOffset());
            return;
        }

        var id = UuidKey.Of(node.ID);
        if (metadata is not null)
        {
            states.SetMetadata(id, metadata);
        }

        states.RecordRegistration(id);
        states.RecordContact(id);
    }
}

/// <summary>The result of a registration.</summary>
/// <param name="Index">The index of the last node.</param>
/// <param name="Nodes">The nodes as their agents know them, including ID and SecretID.</param>
internal sealed record RegisteredNodes(ulong Index, IReadOnlyList<Node> Nodes);
