using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Collects the events of one transaction in their order. Each event has the last index of its write, and events with the same index are
/// one batch. They are published after the transaction was saved.
/// </summary>
internal sealed class EventRecorder(WriteTransaction write)
{
    private readonly List<(ClusterEvent Event, bool StartsBatch)> _recorded = [];
    private int _checkpoint;
    private bool _startsBatch;

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="node">The node after the change.</param>
    public void Node(string type, Node node) =>
        Tell(EventTopic.Node, type, node.ID, new NodePayload(node));

    /// <summary>Nomad: the events of a node's plugins follow the event of the node.</summary>
    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="node">The node after the change.</param>
    public void PluginsOf(string type, Node node)
    {
        if (node.CSIControllerPlugins is not { Count: > 0 } && node.CSINodePlugins is not { Count: > 0 })
        {
            return;
        }

        foreach (var id in (node.CSIControllerPlugins?.Keys ?? []).Union(node.CSINodePlugins?.Keys ?? []).Order(StringComparer.Ordinal))
        {
            Tell(EventTopic.CSIPlugin, type, id, new PluginPayload(id, write.Nodes.Rows(), write.Index, write.Now), filterKeys: [id]);
        }
    }

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="pool">The node pool after the change, or before its deletion.</param>
    public void NodePool(string type, NodePool pool) =>
        Tell(EventTopic.NodePool, type, pool.Name, new NodePoolPayload(pool));

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="job">The job after the change, or before its removal.</param>
    /// <param name="deleted">Whether the job was purged or collected.</param>
    public void Job(string type, Job job, bool deleted = false) =>
        Tell(EventTopic.Job, type, job.ID, new JobPayload(job, deleted), job.Namespace);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="eval">The evaluation after the change.</param>
    public void Evaluation(string type, Evaluation eval) =>
        Tell(
            EventTopic.Evaluation,
            type,
            eval.ID,
            new NamedPayload(EventTopic.Evaluation, eval),
            eval.Namespace,
            [eval.JobID, eval.DeploymentID]);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="alloc">The allocation after the change.</param>
    public void Allocation(string type, Allocation alloc) =>
        Tell(EventTopic.Allocation, type, alloc.ID, new AllocationPayload(alloc), alloc.Namespace, [alloc.JobID, alloc.DeploymentID]);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="deployment">The deployment after the change.</param>
    public void Deployment(string type, Deployment deployment) =>
        Tell(
            EventTopic.Deployment,
            type,
            deployment.ID,
            new NamedPayload(EventTopic.Deployment, deployment),
            deployment.Namespace,
            [deployment.JobID]);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="service">The instance after the change, or before its removal.</param>
    public void Service(string type, ServiceRegistration service) =>
        Tell(
            EventTopic.Service,
            type,
            service.ID,
            new NamedPayload(EventTopic.Service, service),
            service.Namespace,
            [service.JobID, service.ServiceName]);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="token">The token. The event does not contain its secret.</param>
    public void ACLToken(string type, ACLToken token) =>
        Tell(EventTopic.ACLToken, type, token.AccessorID, new NamedPayload(EventTopic.ACLToken, token with { SecretID = "" }));

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="policy">The policy after the change, or before its deletion.</param>
    public void ACLPolicy(string type, ACLPolicy policy) =>
        Tell(EventTopic.ACLPolicy, type, policy.Name, new NamedPayload(EventTopic.ACLPolicy, policy));

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="role">The role after the change, or before its deletion.</param>
    public void ACLRole(string type, ACLRole role) =>
        Tell(EventTopic.ACLRole, type, role.ID, new NamedPayload(EventTopic.ACLRole, role), filterKeys: [role.Name]);

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="method">The auth method after the change, or before its deletion. The event does not contain its secrets.</param>
    public void ACLAuthMethod(string type, ACLAuthMethod method)
    {
        var config = method.Config is not { } own ? null : own with
        {
            OIDCClientSecret = own.OIDCClientSecret.Length > 0 ? "redacted" : "",
            OIDCClientAssertion = null,
        };
        Tell(EventTopic.ACLAuthMethod, type, method.Name, new NamedPayload("AuthMethod", method with { Config = config }));
    }

    /// <param name="type">A value of <see cref="EventType"/>.</param>
    /// <param name="rule">The binding rule after the change, or before its deletion.</param>
    public void ACLBindingRule(string type, ACLBindingRule rule) =>
        Tell(EventTopic.ACLBindingRule, type, rule.ID, new NamedPayload(EventTopic.ACLBindingRule, rule), filterKeys: [rule.AuthMethod]);

    /// <summary>Adds an event.</summary>
    /// <param name="one">The event, which must have the last index of the write.</param>
    public void Add(ClusterEvent one)
    {
        _recorded.Add((one, _startsBatch || _recorded.Count == 0 || _recorded[^1].Event.Index != one.Index));
        _startsBatch = false;
    }

    /// <summary>
    /// Begins a new batch, even if the index does not change. Nomad: the event of a job and the event of its evaluation are on separate
    /// lines.
    /// </summary>
    public void StartBatch() => _startsBatch = true;

    /// <summary>Saves the current state for <see cref="Rollback"/>.</summary>
    public void Checkpoint()
    {
        _checkpoint = _recorded.Count;
        _startsBatch = true;
    }

    public void Rollback() => _recorded.RemoveRange(_checkpoint, _recorded.Count - _checkpoint);

    public IReadOnlyList<EventBatch> ToBatches()
    {
        if (_recorded.Count == 0)
        {
            return [];
        }

        var batches = new List<EventBatch>();
        for (var start = 0; start < _recorded.Count;)
        {
            var end = start + 1;
            while (end < _recorded.Count && !_recorded[end].StartsBatch)
            {
                end++;
            }

            batches.Add(BatchOf(start, end));
            start = end;
        }

        return batches;
    }

    private void Tell(
        string topic, string type, string key, IWireForm payload, string @namespace = "", IReadOnlyList<string>? filterKeys = null) =>
        Add(new ClusterEvent
        {
            Topic = topic,
            Type = type,
            Key = key,
            Namespace = @namespace,
            FilterKeys = filterKeys,
            Index = write.Index,
            Payload = payload,
        });

    private EventBatch BatchOf(int start, int end)
    {
        var events = new ClusterEvent[end - start];
        for (var i = 0; i < events.Length; i++)
        {
            events[i] = _recorded[start + i].Event;
        }

        return new EventBatch(events[0].Index, events);
    }
}

/// <summary>The payload for an allocation, without its job.</summary>
internal sealed class AllocationPayload(Allocation alloc) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Allocation"u8, alloc with { Job = null });
        w.Member("Timeout"u8, false);
        w.Member("TimeoutReason"u8, "");
        w.EndObject();
    }
}

/// <summary>The payload for a job, which states whether it was purged.</summary>
internal sealed class JobPayload(Job job, bool deleted) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Job"u8, job);
        w.Member("Deleted"u8, deleted);
        w.EndObject();
    }
}

/// <summary>The payload for a node, in the form of its endpoint.</summary>
internal sealed class NodePayload(Node node) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Node"u8, NodeCanonical.Copied(node).In(w.Version));
        w.EndObject();
    }
}

/// <summary>The payload for a node pool, in the form of its endpoint.</summary>
internal sealed class NodePoolPayload(NodePool pool) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("NodePool"u8, pool.In(w.Version));
        w.EndObject();
    }
}

/// <summary>A payload that contains only the changed object.</summary>
internal sealed class NamedPayload(string name, IWireForm changed) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Name(name);
        changed.WriteTo(w);
        w.EndObject();
    }
}
