namespace NomadNodes.Model;

/// <summary>The scheduler configuration of the cluster.</summary>
[NomadRecord("structs.OperatorSchedulerConfiguration")]
internal sealed partial record OperatorSchedulerConfiguration
{
    internal const string Binpack = "binpack";

    internal const string Spread = "spread";

    public string SchedulerAlgorithm { get; init => field = value ?? ""; } = "";

    public PreemptionConfig PreemptionConfig { get; init => field = value ?? new(); } = new();

    public bool MemoryOversubscriptionEnabled { get; init; }

    public bool RejectJobRegistration { get; init; }

    public bool PauseEvalBroker { get; init; }

    public long NodeLimitForFeasibilityChecks { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    /// <summary>Gets the initial configuration, which a leader writes at index 5.</summary>
    internal static OperatorSchedulerConfiguration Initial { get; } = new()
    {
        SchedulerAlgorithm = Binpack,
        PreemptionConfig = new() { SystemSchedulerEnabled = true },
        CreateIndex = 5,
        ModifyIndex = 5,
    };
}

/// <summary>Specifies the types of jobs that may preempt others.</summary>
[NomadRecord("structs.PreemptionConfig")]
[RequestType("api.PreemptionConfig")]
internal sealed partial record PreemptionConfig
{
    public bool SystemSchedulerEnabled { get; init; }

    public bool SysBatchSchedulerEnabled { get; init; }

    public bool BatchSchedulerEnabled { get; init; }

    public bool ServiceSchedulerEnabled { get; init; }
}
