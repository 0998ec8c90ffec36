using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Turns machines off and starts them again, inside a write.</summary>
internal sealed class Machines(NodeAgentStates states, NodeStatusWriteService statuses, NodeEvaluations evaluations)
{
    /// <summary>Reboots the machine of a known node, or one that is still to join, with the configuration that it has.</summary>
    /// <param name="meta">The new static metadata, or null to keep it.</param>
    /// <param name="extraAttributes">The attributes that are added or changed, or null.</param>
    public void Reboot(
        WriteTransaction write,
        UuidKey id,
        BootTimes times,
        IReadOnlyDictionary<string, string>? meta,
        bool? byService = null,
        IReadOnlyDictionary<string, string>? extraAttributes = null)
    {
        var agent = states.Of(id);
        var planned = (agent.Phase as AgentPhase.Off)?.Boot?.Node;
        var node = planned ?? write.Nodes.Find(id) ?? agent.AbsentNode!;
        var layers = planned is null ? agent.MetadataOf(node) : ClientMetadata.Of(planned);
        if (meta is not null)
        {
            layers = layers.Reconfigured(meta);
        }

        if (extraAttributes is not null)
        {
            var attributes = extraAttributes.UnionBy(node.Attributes ?? CompactMap<string>.Empty, pair => pair.Key, StringComparer.Ordinal);
            node = node with { Attributes = attributes.ToDictionary(StringComparer.Ordinal) };
        }

        // Nomad: an agent that starts does not know what the servers have set. A node that they still have keeps it.
        if (agent.Phase is not AgentPhase.Booting)
        {
            node = node with { SchedulingEligibility = "", DrainStrategy = null, LastDrain = null, Events = null };
        }

        var hasLayers = meta is not null || layers.Dynamic.Count > 0 || node.DynamicMeta is not null;
        Reboot(write, hasLayers ? layers.ApplyTo(node) : node, times, byService);
    }

    /// <summary>Reboots a machine with a new configuration.</summary>
    /// <param name="sent">The node that its agent will register, with all its metadata.</param>
    public void Reboot(WriteTransaction write, Node sent, BootTimes times, bool? byService = null)
    {
        var id = UuidKey.Of(sent.ID);
        var joining = times.Joining(DriverHealth.AfterReboot(sent, write.Now));
        if (write.Nodes.Find(id) is { } known)
        {
            states.TurnOff(known, byService, (joining, times));
        }
        else
        {
            states.Boot(joining, times, write.Now.ToDateTimeOffset());
        }

        if (!times.IsAbsentAtFirst)
        {
            Start(write, joining, times.ReadyAfter);
        }
    }

    /// <summary>Starts the agent of a machine whose reboot has taken its time.</summary>
    public void Start(WriteTransaction write, AgentPhase.Booting boot) => Start(write, boot.Node, boot.ReadyAfter);

    // Nomad: an agent that starts reports its drivers anew, so its jobs are evaluated even if its configuration is the same. The
    // registration keeps the status of the node, and the first heartbeat follows at once.
    private void Start(WriteTransaction write, Node sent, TimeSpan readyAfter)
    {
        var id = UuidKey.Of(sent.ID);
        NodeRegistration.Register(write, states.Of(id).AtStart(sent, write.Now));
        var index = write.Index;
        var hadTasks = write.AllocsOnNode(id).Any(alloc => !alloc.IsOverForClient);
        states.RecordStart(id, readyAfter, index, hadTasks);
        evaluations.Create(write, write.Nodes.Find(id)!, index);
        statuses.Report(write, id, sent.Status);
    }
}
