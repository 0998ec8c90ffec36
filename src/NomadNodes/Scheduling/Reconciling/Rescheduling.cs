using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Calculates when a failed allocation is replaced, with the reschedule policy of its group. Numbers are Unix nanoseconds.
/// </summary>
internal static class Rescheduling
{
    /// <summary>The LastReschedule of an allocation whose replacement has found no node.</summary>
    internal const string NoPlacement = "no placement";

    /// <summary>Nomad: if the number of attempts is unlimited, only this number of events is stored.</summary>
    private const int MaxPastEvents = 5;

    /// <summary>Returns null if the allocation must not be replaced again.</summary>
    internal static Timestamp? Next(Allocation alloc, ReschedulePolicy? policy, long failedAt)
    {
        var from = Timestamp.FromUnixNanoseconds(failedAt);
        return policy is not null && RescheduleRules.IsAllowed(policy, alloc.RescheduleTracker, from)
            ? from.AddNanoseconds(Delay(alloc, policy, failedAt))
            : null;
    }

    /// <summary>Gets the end of the last task, or the last change of the allocation if no task has an end time.</summary>
    internal static long FailedAt(Allocation alloc)
    {
        var last = 0L;
        foreach (var task in alloc.TaskStates?.Values ?? [])
        {
            if (!task.FinishedAt.IsZero)
            {
                last = Math.Max(last, task.FinishedAt.ToUnixNanoseconds());
            }
        }

        return last > 0 ? last : alloc.ModifyTime;
    }

    internal static long Delay(Allocation alloc, ReschedulePolicy policy, long failedAt)
    {
        var events = alloc.RescheduleTracker?.Events ?? [];
        if (events.Count == 0)
        {
            return policy.Delay;
        }

        var delay = policy.DelayFunction switch
        {
            "exponential" => GoDuration.Add(events[^1].Delay, events[^1].Delay),
            "fibonacci" when events.Count > 1 && !HasBegunAgain(events, policy) => GoDuration.Add(events[^1].Delay, events[^2].Delay),
            _ => policy.Delay,
        };
        if (policy.MaxDelay == 0 || delay <= policy.MaxDelay)
        {
            return delay;
        }

        // If the allocation ran for longer than the maximum delay, the delay starts again with the initial value.
        return failedAt - events[^1].RescheduleTime > policy.MaxDelay ? policy.Delay : policy.MaxDelay;
    }

    /// <summary>Creates the reschedule history of the replacement.</summary>
    internal static RescheduleTracker Track(Allocation previous, ReschedulePolicy? policy, long now)
    {
        var failedAt = FailedAt(previous);
        var delay = policy is null ? 0 : Delay(previous, policy, failedAt);
        var past = policy is { Unlimited: false, Attempts: > 0 }
            ? Recent(previous, policy, failedAt)
            : (previous.RescheduleTracker?.Events ?? []).TakeLast(MaxPastEvents);
        var latest = new RescheduleEvent { RescheduleTime = now, PrevAllocID = previous.ID, PrevNodeID = previous.NodeID, Delay = delay };
        return new RescheduleTracker { Events = [.. past, latest], LastReschedule = "ok" };
    }

    /// <summary>Nomad: a Fibonacci series that begins again after its maximum has the initial delay twice, as at its start.</summary>
    private static bool HasBegunAgain(IReadOnlyList<RescheduleEvent> events, ReschedulePolicy policy) =>
        events[^2].Delay == policy.MaxDelay && events[^1].Delay == policy.Delay;

    private static IEnumerable<RescheduleEvent> Recent(Allocation alloc, ReschedulePolicy policy, long failedAt) =>
        (alloc.RescheduleTracker?.Events ?? []).Where(past => failedAt - past.RescheduleTime < policy.Interval);
}
