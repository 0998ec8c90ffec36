using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Counts the changes that a plan makes to a group.</summary>
internal sealed class ChangeCounts
{
    internal int Ignore { get; set; }

    internal int Place { get; set; }

    internal int Migrate { get; set; }

    internal int Stop { get; set; }

    internal int InPlaceUpdate { get; set; }

    internal int DestructiveUpdate { get; set; }

    internal int Canary { get; set; }

    internal int Disconnect { get; set; }

    internal int Reconnect { get; set; }

    internal int RescheduleNow { get; set; }

    internal int RescheduleLater { get; set; }

    /// <summary>Gets the allocations of other jobs that the group evicts, as they were before.</summary>
    internal List<Allocation> Preempted { get; } = [];

    internal DesiredUpdates ToUpdates() => new()
    {
        Ignore = (ulong)Ignore,
        Place = (ulong)Place,
        Migrate = (ulong)Migrate,
        Stop = (ulong)Stop,
        InPlaceUpdate = (ulong)InPlaceUpdate,
        DestructiveUpdate = (ulong)DestructiveUpdate,
        Canary = (ulong)Canary,
        Preemptions = (ulong)Preempted.Count,
        Disconnect = (ulong)Disconnect,
        Reconnect = (ulong)Reconnect,
        RescheduleNow = (ulong)RescheduleNow,
        RescheduleLater = (ulong)RescheduleLater,
    };
}
