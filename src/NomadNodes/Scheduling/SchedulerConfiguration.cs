using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <remarks>
/// <paramref name="SpreadsLoad"/>: whether the node with the lowest usage is preferred (<c>spread</c>) and not the one with the highest
/// (<c>binpack</c>).
/// </remarks>
internal sealed record SchedulerConfiguration(bool SpreadsLoad, bool MemoryOversubscription)
{
    internal const string Binpack = "binpack";

    internal const string Spread = "spread";

    internal PreemptionConfig Preemption { get; init; } = new() { SystemSchedulerEnabled = true };

    /// <summary>Gets the configuration of a new server.</summary>
    internal static SchedulerConfiguration Default { get; } = new(SpreadsLoad: false, MemoryOversubscription: false);

    internal static SchedulerConfiguration Of(OperatorSchedulerConfiguration set) =>
        new(set.SchedulerAlgorithm == Spread, set.MemoryOversubscriptionEnabled) { Preemption = set.PreemptionConfig };

    /// <summary>Gets whether jobs of a type may evict allocations of other jobs.</summary>
    internal bool Preempts(string jobType) => jobType switch
    {
        JobType.System => Preemption.SystemSchedulerEnabled,
        JobType.Sysbatch => Preemption.SysBatchSchedulerEnabled,
        JobType.Batch => Preemption.BatchSchedulerEnabled,
        _ => Preemption.ServiceSchedulerEnabled,
    };

    /// <summary>Gets the configuration for the jobs of a node pool. The values of the node pool replace those of the cluster.</summary>
    internal SchedulerConfiguration Within(NodePool? pool) => pool?.SchedulerConfiguration is not { } own ? this : this with
    {
        SpreadsLoad = own.SchedulerAlgorithm is "" ? SpreadsLoad : own.SchedulerAlgorithm == Spread,
        MemoryOversubscription = own.MemoryOversubscriptionEnabled ?? MemoryOversubscription,
    };
}
