using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>A request to place an allocation.</summary>
internal sealed record PlacementRequest(string Name, TaskGroup Group)
{
    /// <summary>Gets the previous allocation, which is linked to the new one.</summary>
    public Allocation? Previous { get; init; }

    /// <summary>Gets whether this is an attempt of the reschedule policy. It is counted, and avoids the nodes of failures.</summary>
    public bool IsReschedule { get; init; }

    /// <summary>Gets whether the previous allocation stops only if the new one is placed. The new one can use its resources.</summary>
    public bool ReplacesPrevious { get; init; }

    public bool IsCanary { get; init; }

    /// <summary>Gets an older version of the job, or null. Before a promotion, only canaries have the new version.</summary>
    public Job? OldJob { get; init; }
}
