using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Simulation;

/// <summary>Decides what a client does with an allocation from its start to its end.</summary>
internal static class ClientRules
{
    /// <summary>Returns null if the client does not change the allocation.</summary>
    /// <param name="alloc">The current allocation.</param>
    /// <param name="node">The node of the allocation.</param>
    /// <param name="now">The current time.</param>
    /// <param name="settings">The settings with the delays.</param>
    public static PlannedReport? Next(Allocation alloc, Node node, Timestamp now, SimulationSettings settings)
    {
        if (alloc.IsOverForClient || node.Status is NodeStatus.Down or NodeStatus.Disconnected)
        {
            return null;
        }

        if (alloc is { ClientStatus: AllocClientStatus.Lost, TaskStates: null })
        {
            // The client never received the allocation.
            return null;
        }

        if (alloc.IsServerTerminal)
        {
            return new PlannedReport(settings.StopDelay, Report(alloc, AllocClientStatus.Complete, ClientTasks.Ended(alloc, now, 0)));
        }

        return alloc.ClientStatus switch
        {
            AllocClientStatus.Pending => Start(alloc, now, settings),
            AllocClientStatus.Unknown => new PlannedReport(TimeSpan.Zero, Report(alloc, AllocClientStatus.Running, alloc.TaskStates)),
            AllocClientStatus.Running when AwaitsReport(node) =>
                new PlannedReport(TimeSpan.Zero, Report(alloc, AllocClientStatus.Running, alloc.TaskStates)),
            AllocClientStatus.Running when alloc.ReportsHealth && alloc.DeploymentStatus?.Healthy is null => new PlannedReport(
                settings.HealthyDelay, Report(alloc, AllocClientStatus.Running, alloc.TaskStates, healthy: true)),
            AllocClientStatus.Running => End(alloc, now, settings),
            _ => null,
        };
    }

    // Nomad: a client that comes back first reports all allocations that are still running, and is ready only after that.
    private static bool AwaitsReport(Node node) =>
        node.Status == NodeStatus.Initializing && node.LastAllocUpdateIndex <= node.LastMissedHeartbeatIndex;

    // Nomad: the network status of an allocation that uses the network of its node.
    private static readonly AnyValue HostNetwork =
        new(new Dictionary<string, object?> { ["InterfaceName"] = "", ["Address"] = "", ["AddressIPv6"] = "", ["DNS"] = null });

    private static PlannedReport Start(Allocation alloc, Timestamp now, SimulationSettings settings) => new(
        settings.StartDelay,
        Report(
            alloc,
            AllocClientStatus.Running,
            ClientTasks.Started(alloc, now),
            alloc.ReportsHealth && settings.HealthyDelay == TimeSpan.Zero ? true : null));

    private static PlannedReport? End(Allocation alloc, Timestamp now, SimulationSettings settings)
    {
        if (alloc.Job is not { } job || alloc.Group is not { } group)
        {
            return null;
        }

        var end = TaskEnd.Of(job, group, (long)(settings.BatchDuration.TotalMilliseconds * 1_000_000));
        if (end.After is not { } after)
        {
            return null;
        }

        // In this order it cannot overflow.
        var left = after - (now.ToUnixNanoseconds() - ClientTasks.StartOf(alloc).ToUnixNanoseconds());
        return new PlannedReport(
            TimeSpan.FromTicks(Math.Max(0, left / 100)),
            Report(
                alloc,
                end.ExitCode == 0 ? AllocClientStatus.Complete : AllocClientStatus.Failed,
                ClientTasks.Ended(alloc, now, end.ExitCode)));
    }

    private static ClientUpdate Report(
        Allocation alloc, string status, IReadOnlyDictionary<string, TaskState>? tasks, bool? healthy = null) =>
        new(alloc.ID, status, healthy, tasks) { NetworkStatus = status == AllocClientStatus.Running ? HostNetwork : null };
}

/// <summary>The next report of a simulated client about an allocation.</summary>
/// <param name="After">The delay after the last change of the allocation.</param>
/// <param name="Update">The report.</param>
internal sealed record PlannedReport(TimeSpan After, ClientUpdate Update);

/// <summary>Describes how the tasks of an allocation end without a request to stop.</summary>
/// <param name="After">The running time in nanoseconds, or null if the tasks do not end.</param>
/// <param name="ExitCode">The exit code. 0 means success.</param>
internal readonly record struct TaskEnd(long? After, int ExitCode)
{
    private const string RunFor = "run_for";
    private const string ExitCodeName = "exit_code";

    /// <summary>
    /// Reads the values <c>run_for</c> (a Go duration) and <c>exit_code</c> from the config of the group's tasks, like Nomad's mock driver.
    /// The group ends with its last task, and fails if any task fails. Without these values, a task does not end, or ends after
    /// <paramref name="batchDuration"/> in a batch job.
    /// </summary>
    public static TaskEnd Of(Job job, TaskGroup group, long batchDuration)
    {
        long? defaultAfter = job.Type is JobType.Batch or JobType.Sysbatch ? batchDuration : null;
        long? longest = 0;
        var exitCode = 0;
        foreach (var task in group.Tasks ?? [])
        {
            var config = task.Config?.Value as IReadOnlyDictionary<string, object?>;
            longest = Longer(longest, Duration(config) ?? defaultAfter);
            if (config?.GetValueOrDefault(ExitCodeName) is double code and >= 0 and <= 255 && code != 0)
            {
                exitCode = (int)code;
            }
        }

        return new TaskEnd(longest, exitCode);
    }

    private static long? Duration(IReadOnlyDictionary<string, object?>? config) => config?.GetValueOrDefault(RunFor) switch
    {
        string text when GoDuration.TryParse(text, out var nanoseconds, out _) && nanoseconds >= 0 => nanoseconds,
        double nanoseconds and >= 0 and < long.MaxValue => (long)nanoseconds,
        _ => null,
    };

    private static long? Longer(long? one, long? other) => one is null || other is null ? null : Math.Max(one.Value, other.Value);
}
