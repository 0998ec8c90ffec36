namespace NomadNodes.Model;

/// <summary>Creates the events of a node.</summary>
internal static class NodeEvents
{
    private const string Cluster = "Cluster";
    private const string Drain = "Drain";
    private const string Driver = "Driver";
    private const string CompleteMessage = "Node drain complete";
    private const string MarkedAsPrefix = "Node marked as ";
    private const string MissedMessage = "Node heartbeat missed";

    private static readonly Dictionary<string, string> DeadlineReached = new(StringComparer.Ordinal) { ["deadline_reached"] = "true" };

    /// <summary>Nomad: older events are removed.</summary>
    internal const int Max = 10;

    /// <summary>Creates the first event of a node. Nomad: it has the index 0 and a time in whole seconds.</summary>
    internal static NodeEvent Registered(Timestamp at)
        => new() { Message = "Node registered", Subsystem = Cluster, Timestamp = at.WholeSecond() };

    /// <summary>Nomad: each change from down to another status adds this event.</summary>
    internal static NodeEvent ReregisteredByHeartbeat(Timestamp at, ulong index) =>
        New("Node reregistered by heartbeat", Cluster, at, index);

    internal static NodeEvent HeartbeatMissed(Timestamp at, ulong index) => New(MissedMessage, Cluster, at, index);

    internal static bool IsHeartbeatMissed(NodeEvent one) => one is { Message: MissedMessage, Subsystem: Cluster };

    internal static NodeEvent MarkedAs(string eligibility, Timestamp at, ulong index)
        => New($"{MarkedAsPrefix}{eligibility} for scheduling", Cluster, at, index);

    /// <summary>Creates an agent's report on a driver. The write gives it its index and time.</summary>
    internal static NodeEvent OfDriver(string name, string description) =>
        new() { Message = description, Subsystem = Driver, Details = new Dictionary<string, string> { ["driver"] = name } };

    internal static NodeEvent DrainSet(Timestamp at, ulong index) => New("Node drain strategy set", Drain, at, index);

    internal static NodeEvent DrainUpdated(Timestamp at, ulong index) => New("Node drain strategy updated", Drain, at, index);

    internal static NodeEvent DrainDisabled(Timestamp at, ulong index) => New("Node drain disabled", Drain, at, index);

    /// <summary>Creates the event for the end of a drain.</summary>
    /// <param name="at">The time of the write.</param>
    /// <param name="index">The index of the write.</param>
    /// <param name="deadlineReached">Whether the remaining allocations were stopped, at the deadline or at the beginning.</param>
    internal static NodeEvent DrainComplete(Timestamp at, ulong index, bool deadlineReached)
    {
        var complete = New(CompleteMessage, Drain, at, index);
        return deadlineReached ? complete with { Details = DeadlineReached } : complete;
    }

    /// <summary>Gets whether the event is the end of a drain whose remaining allocations were stopped.</summary>
    internal static bool IsDeadlineReached(NodeEvent one) => DeadlineReached.All(detail => one.Details?.Contains(detail) == true);

    /// <summary>Nomad: the endpoint for the eligibility adds its event only if the value changes.</summary>
    internal static bool HasEligibilityChangedSinceDrain(IEnumerable<NodeEvent> events) => events
        .Reverse()
        .TakeWhile(one => one is not { Message: CompleteMessage, Subsystem: Drain })
        .Any(one => one.Subsystem == Cluster && one.Message.StartsWith(MarkedAsPrefix, StringComparison.Ordinal));

    internal static IReadOnlyList<NodeEvent> Append(IReadOnlyList<NodeEvent>? events, params ReadOnlySpan<NodeEvent> added)
    {
        var old = events?.Count ?? 0;
        var result = new NodeEvent[Math.Min(Max, old + added.Length)];
        for (var i = 0; i < result.Length; i++)
        {
            var from = old + added.Length - result.Length + i;
            result[i] = from < old ? events![from] : added[from - old];
        }
        return result;
    }

    private static NodeEvent New(string message, string subsystem, Timestamp at, ulong index)
        => new() { Message = message, Subsystem = subsystem, Timestamp = at, CreateIndex = index };
}

[NomadRecord("structs.NodeEvent")]
internal sealed partial record NodeEvent
{
    public string Message { get; init => field = value ?? ""; } = "";

    public string Subsystem { get; init => field = value ?? ""; } = "";

    public IReadOnlyDictionary<string, string>? Details { get; init; }

    public Timestamp Timestamp { get; init; }

    /// <summary>Gets the index. It is 0 for the event of the first registration.</summary>
    public ulong CreateIndex { get; init; }
}
