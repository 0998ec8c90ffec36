using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The body of a request to replace the scheduler configuration. Missing members become empty.</summary>
/// <remarks>Not generated: PreemptionConfig is not a pointer, and error texts have the client library's type of the algorithm.</remarks>
internal sealed class SchedulerConfigurationRequest
{
    public static readonly GoObject<SchedulerConfigurationRequest> Form =
        new GoObject<SchedulerConfigurationRequest>("api.SchedulerConfiguration")
            .String("SchedulerAlgorithm", (r, v) => r.SchedulerAlgorithm = v, "api.SchedulerAlgorithm")
            .Member("PreemptionConfig", PreemptionConfigRequest.Form, r => r.PreemptionConfig, (r, v) => r.PreemptionConfig = v)
            .Bool("MemoryOversubscriptionEnabled", (r, v) => r.MemoryOversubscriptionEnabled = v)
            .Bool("RejectJobRegistration", (r, v) => r.RejectJobRegistration = v)
            .Bool("PauseEvalBroker", (r, v) => r.PauseEvalBroker = v)
            .Uint("NodeLimitForFeasibilityChecks", (r, v) => r.NodeLimitForFeasibilityChecks = v, "uint")
            .Ignored("CreateIndex", GoKinds.Uint64)
            .Ignored("ModifyIndex", GoKinds.Uint64);

    public string SchedulerAlgorithm { get; set; } = "";

    public PreemptionConfigRequest PreemptionConfig { get; set; } = new();

    public bool MemoryOversubscriptionEnabled { get; set; }

    public bool RejectJobRegistration { get; set; }

    public bool PauseEvalBroker { get; set; }

    public ulong NodeLimitForFeasibilityChecks { get; set; }

    /// <summary>Nomad: the default algorithm is binpack.</summary>
    public OperatorSchedulerConfiguration ToConfiguration() => new()
    {
        SchedulerAlgorithm = SchedulerAlgorithm.Length == 0 ? OperatorSchedulerConfiguration.Binpack : SchedulerAlgorithm,
        PreemptionConfig = PreemptionConfig.Over(new()),
        MemoryOversubscriptionEnabled = MemoryOversubscriptionEnabled,
        RejectJobRegistration = RejectJobRegistration,
        PauseEvalBroker = PauseEvalBroker,
        NodeLimitForFeasibilityChecks = long.CreateSaturating(NodeLimitForFeasibilityChecks),
    };
}
