namespace NomadNodes.Model;

/// <summary>Decides whether a failed allocation may be rescheduled.</summary>
internal static class RescheduleRules
{
    /// <summary>
    /// Nomad: this is always possible if the number of attempts is unlimited. Otherwise, there must be fewer than Attempts within the last
    /// Interval.
    /// </summary>
    internal static bool IsAllowed(ReschedulePolicy? policy, RescheduleTracker? tracker, Timestamp now)
    {
        if (policy is null)
        {
            return false;
        }

        if (policy.Unlimited)
        {
            return true;
        }

        var since = now.ToUnixNanoseconds() - policy.Interval;
        return AttemptsSince(tracker, since) < policy.Attempts;
    }

    /// <summary>Gets whether an allocation has failed, and its job can still get a replacement for it.</summary>
    internal static bool AwaitsReplacement(Allocation alloc, Job? job, Timestamp now) =>
        IsUnreplaced(alloc, job) && IsAllowed(alloc.Group?.ReschedulePolicy, alloc.RescheduleTracker, now);

    /// <summary>
    /// Gets whether the garbage collection keeps a failed allocation. Nomad: with limited attempts, it does so until the Interval has
    /// passed since the last one, even if none is left.
    /// </summary>
    internal static bool OutlastsCollection(Allocation alloc, Job? job, Timestamp now) =>
        IsUnreplaced(alloc, job) && alloc.Group?.ReschedulePolicy switch
        {
            { Unlimited: true } => true,
            { Attempts: > 0, Interval: var interval } =>
                alloc.RescheduleTracker?.Events is not [.., var last] || last.RescheduleTime > now.ToUnixNanoseconds() - interval,
            _ => false,
        };

    private static bool IsUnreplaced(Allocation alloc, Job? job) =>
        job is { Stop: false }
        && job.Status != JobStatus.Dead
        && alloc is { ClientStatus: AllocClientStatus.Failed, IsServerTerminal: false, NextAllocation: "" };

    private static int AttemptsSince(RescheduleTracker? tracker, long since)
    {
        var attempts = 0;
        foreach (var one in tracker?.Events ?? [])
        {
            if (one.RescheduleTime > since)
            {
                attempts++;
            }
        }

        return attempts;
    }
}
