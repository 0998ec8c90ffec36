namespace NomadNodes.Model;

/// <summary>A request to scale a task group, or a note of an autoscaler.</summary>
[NomadRecord("structs.ScalingEvent")]
internal sealed partial record ScalingEvent
{
    /// <summary>The time is in Unix nanoseconds.</summary>
    public long Time { get; init; }

    /// <summary>Gets the new count, or null if the event does not change it.</summary>
    public long? Count { get; init; }

    public long PreviousCount { get; init; }

    public string Message { get; init => field = value ?? ""; } = "";

    public bool Error { get; init; }

    public AnyValue? Meta { get; init; }

    /// <summary>Gets the ID of the evaluation, or null if the event does not change the count.</summary>
    public string? EvalID { get; init; }

    public ulong CreateIndex { get; init; }
}

/// <summary>The scaling events of a job by task group, the newest first. Nomad: 20 of each group are kept.</summary>
[StoredRecord]
internal sealed partial record JobScalingEvents
{
    private const int MaxEvents = 20;

    public string Namespace { get; init => field = value ?? ""; } = "";

    public string JobID { get; init => field = value ?? ""; } = "";

    public IReadOnlyDictionary<string, IReadOnlyList<ScalingEvent>>? Groups { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    public JobScalingEvents With(string group, ScalingEvent added) => this with
    {
        Groups = new Dictionary<string, IReadOnlyList<ScalingEvent>>(
            Groups ?? new Dictionary<string, IReadOnlyList<ScalingEvent>>(), StringComparer.Ordinal)
        {
            [group] = [added, .. (Groups?.GetValueOrDefault(group) ?? []).Take(MaxEvents - 1)],
        },
        ModifyIndex = added.CreateIndex,
    };
}
