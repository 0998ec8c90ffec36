namespace NomadNodes.Testing;

/// <summary>The kinds of the mistakes that <see cref="NomadServer.Warnings"/> reports.</summary>
public static class WarningKinds
{
    /// <summary>The service repeats a read without blocking and without a pause.</summary>
    public const string BusyLoop = "busy-loop";

    /// <summary>The service repeats a failed request at once, again and again.</summary>
    public const string RetryWithoutPause = "retry-without-pause";

    /// <summary>A body for a node or a node pool has a member that Nomad ignores.</summary>
    public const string IgnoredMember = "ignored-member";

    /// <summary>A request for nodes or node pools has a parameter that Nomad ignores.</summary>
    public const string IgnoredParameter = "ignored-parameter";

    /// <summary>The deadline of a drain is positive and below one second. Its unit is nanoseconds.</summary>
    public const string ShortDeadline = "short-deadline";

    /// <summary>A deadline has stopped allocations of services, and the service had not asked for force.</summary>
    public const string ForcedDrain = "forced-drain";

    /// <summary>
    /// The service has purged a node or ended a machine that ran services or batch jobs, or a node went down during its drain.
    /// </summary>
    public const string RemovedWhileRunning = "removed-while-running";
}
