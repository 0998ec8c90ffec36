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

    /// <summary>Gets the configuration of a new server.</summary>
    internal static SchedulerConfiguration Default { get; } = new(SpreadsLoad: false, MemoryOversubscription: false);

    internal static SchedulerConfiguration Of(OperatorSchedulerConfiguration set) =>
        new(set.SchedulerAlgorithm == Spread, set.MemoryOversubscriptionEnabled);

    /// <summary>Gets the configuration for the jobs of a node pool. The values of the node pool replace those of the cluster.</summary>
    internal SchedulerConfiguration Within(NodePool? pool) => pool?.SchedulerConfiguration is not { } own ? this : new(
        own.SchedulerAlgorithm is "" ? SpreadsLoad : own.SchedulerAlgorithm == Spread,
        own.MemoryOversubscriptionEnabled ?? MemoryOversubscription);
}
