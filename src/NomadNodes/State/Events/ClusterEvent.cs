using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>An event of the event stream, which describes one change of a write.</summary>
internal sealed class ClusterEvent : IWireForm
{
    /// <summary>Gets the topic, a value of <see cref="EventTopic"/>.</summary>
    public required string Topic { get; init; }

    /// <summary>Gets the type, a value of <see cref="EventType"/>.</summary>
    public required string Type { get; init; }

    /// <summary>Gets the ID or name of the object.</summary>
    public required string Key { get; init; }

    /// <summary>Gets the namespace, or an empty string for objects without one.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>Gets additional keys with which clients can filter the event.</summary>
    public IReadOnlyList<string>? FilterKeys { get; init; }

    /// <summary>Gets the index of the write.</summary>
    public required ulong Index { get; init; }

    /// <summary>
    /// Gets an object that contains the changed object under the name of its topic. It is written to JSON only when a client needs it,
    /// which often never happens.
    /// </summary>
    public required IWireForm Payload { get; init; }

    /// <summary>Writes the event. Only nodes and node pools have the forms of older versions.</summary>
    public byte[] ToJson(ApiVersion version) =>
        WireBytes.In(Topic is EventTopic.Node or EventTopic.NodePool ? version : ApiVersion.Default, this);

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Topic"u8, Topic);
        var isCalledDrain = w.Version.Has(VersionRules.EligibilityEventIsNodeDrain) && Type == EventType.NodeEligibility;
        w.Member("Type"u8, isCalledDrain ? EventType.NodeDrain : Type);
        w.Member("Key"u8, Key);
        w.Member("Namespace"u8, Namespace);
        w.List("FilterKeys"u8, FilterKeys);
        w.Member("Index"u8, Index);
        w.Member("Payload"u8, Payload);
        w.EndObject();
    }
}

/// <summary>The types of events. Nomad: there is no event for the removal of a node.</summary>
internal static class EventType
{
    /// <summary>A node has registered. The event for a node pool that the registration creates has the same type.</summary>
    public const string NodeRegistration = "NodeRegistration";

    /// <summary>The status of a node has changed, or its agent has reported events.</summary>
    public const string NodeStreamEvent = "NodeStreamEvent";

    /// <summary>A drain was started, changed, cancelled or completed.</summary>
    public const string NodeDrain = "NodeDrain";

    public const string NodeEligibility = "NodeEligibility";

    /// <summary>A request has created or changed a node pool.</summary>
    public const string NodePoolUpserted = "NodePoolUpserted";

    /// <summary>A node pool was deleted. The payload is the pool before the deletion.</summary>
    public const string NodePoolDeleted = "NodePoolDeleted";

    public const string ACLTokenUpserted = "ACLTokenUpserted";
    public const string ACLTokenDeleted = "ACLTokenDeleted";
    public const string ACLPolicyUpserted = "ACLPolicyUpserted";
    public const string ACLPolicyDeleted = "ACLPolicyDeleted";
    public const string ACLRoleUpserted = "ACLRoleUpserted";
    public const string ACLRoleDeleted = "ACLRoleDeleted";

    public const string ACLAuthMethodUpserted = "ACLAuthMethodUpserted";

    public const string ACLAuthMethodDeleted = "ACLAuthMethodDeleted";

    public const string ACLBindingRuleUpserted = "ACLBindingRuleUpserted";

    public const string ACLBindingRuleDeleted = "ACLBindingRuleDeleted";

    public const string JobRegistered = "JobRegistered";

    public const string JobDeregistered = "JobDeregistered";

    /// <summary>The garbage collection has removed a job.</summary>
    public const string JobBatchDeregistered = "JobBatchDeregistered";

    /// <summary>The plan of the scheduler was applied.</summary>
    public const string PlanResult = "PlanResult";

    public const string EvaluationUpdated = "EvaluationUpdated";

    /// <summary>A client has reported changes of its allocations.</summary>
    public const string AllocationUpdated = "AllocationUpdated";

    /// <summary>The servers have requested that an allocation moves or stops.</summary>
    public const string AllocationUpdateDesiredStatus = "AllocationUpdateDesiredStatus";

    public const string DeploymentStatusUpdate = "DeploymentStatusUpdate";

    public const string DeploymentPromotion = "DeploymentPromotion";

    public const string DeploymentAllocHealth = "DeploymentAllocHealth";

    public const string ServiceRegistration = "ServiceRegistration";

    public const string ServiceDeregistration = "ServiceDeregistration";
}

/// <summary>The topics of events. They are case-sensitive.</summary>
internal static class EventTopic
{
    /// <summary>The value that stands for all topics in a request.</summary>
    public const string All = "*";

    public const string Node = "Node";
    public const string NodePool = "NodePool";
    public const string ACLToken = "ACLToken";
    public const string ACLPolicy = "ACLPolicy";
    public const string ACLRole = "ACLRole";

    public const string ACLAuthMethod = "ACLAuthMethod";

    public const string ACLBindingRule = "ACLBindingRule";
    public const string Job = "Job";
    public const string Evaluation = "Evaluation";
    public const string Allocation = "Allocation";
    public const string Deployment = "Deployment";
    public const string CSIPlugin = "CSIPlugin";

    public const string Service = "Service";
}

/// <summary>
/// A batch in the linked list of all batches. Each reader follows the list at its own speed. Batches that no reader can reach are
/// garbage-collected.
/// </summary>
/// <param name="batch">The batch, or null for the beginning of the list.</param>
/// <param name="sequence">A number that increases by one for each batch, unlike the index.</param>
internal sealed class EventNode(EventBatch? batch, long sequence)
{
    private volatile EventNode? _next;

    public EventBatch? Batch { get; } = batch;

    public long Sequence { get; } = sequence;

    /// <summary>Gets the next batch. It is set only once.</summary>
    public EventNode? Next
    {
        get => _next;
        set => _next = value;
    }
}
