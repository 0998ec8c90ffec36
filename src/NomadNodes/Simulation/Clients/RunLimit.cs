using NomadNodes.Allocations;
using NomadNodes.Model;

namespace NomadNodes.Simulation;

/// <summary>The end of an allocation's max_run_duration. Nomad: the time before a task starts counts, and a restart adds none.</summary>
internal sealed record RunLimit(DateTimeOffset End)
{
    public const string Description = "allocation exceeded max_run_duration";

    /// <summary>Returns null if the allocation has no limit.</summary>
    public static RunLimit? Of(Allocation alloc, ApiVersion version)
    {
        if (alloc is not { Job.Type: JobType.Batch or JobType.Sysbatch, Group.MaxRunDuration: > 0 and long duration }
            || version.Has(VersionRules.MaxRunDurationIsIgnored))
        {
            return null;
        }

        return new(DueTime.After(Timestamp.FromUnixNanoseconds(alloc.CreateTime).ToDateTimeOffset(), DueTime.Delay(duration)));
    }

    /// <summary>Gets whether the limit ends a task, or has ended it. A task that exits in time can be reported after the limit.</summary>
    /// <param name="state">The state of the task.</param>
    /// <param name="exit">The time at which the task exits by itself, if it runs.</param>
    public bool Interrupts(TaskState state, DateTimeOffset exit) => state switch
    {
        { KillingSince: { } since } => since.ToDateTimeOffset() >= End,
        { State: ClientTasks.Running } => exit > End,
        _ => state.State == ClientTasks.Pending,
    };
}
