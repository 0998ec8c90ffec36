using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Lets saved allocations go on waiting for their replacement. A seed has no follow-up evaluations, and the time of its original can be far
/// from that of this cluster.
/// </summary>
internal static class SavedDelays
{
    /// <summary>Gets whether an allocation was saved while its client was away. A handwritten one has no time.</summary>
    public static bool IsDisconnected(Allocation given) =>
        given is { ClientStatus: AllocClientStatus.Unknown, IsServerTerminal: false, ModifyTime: > 0 };

    /// <summary>Moves the failure or the disconnection of an allocation to this cluster's time.</summary>
    public static Allocation Resume(RequestedAllocation request, Timestamp now) =>
        IsDisconnected(request.Given) ? ResumeDisconnection(request.Given, now) : ResumeFailure(request, now.ToUnixNanoseconds());

    /// <summary>Gets the evaluations that replace a resumed unknown allocation, and that let it expire.</summary>
    public static IEnumerable<SavedFollowUp> FollowUpsOf(Allocation unknown)
    {
        var (group, since) = (unknown.Group!, unknown.UnknownSince!.Value);
        if (group.ReplacesDisconnected
            && unknown.NextAllocation.Length == 0
            && Rescheduling.Next(unknown, group.ReschedulePolicy, since.ToUnixNanoseconds()) is { } due)
        {
            yield return new(EvalTrigger.AllocReschedule, Descriptions.EvalReschedule, due);
        }

        yield return new(EvalTrigger.MaxDisconnectTimeout, Descriptions.EvalDisconnectTimeout, since.AddNanoseconds(group.LostAfter));
    }

    /// <summary>If the clock has not reached the disconnection, its delays begin again. Otherwise, they continue.</summary>
    private static Allocation ResumeDisconnection(Allocation alloc, Timestamp now)
    {
        // A time beyond the range of Nomad's nanoseconds counts as missing.
        var hasTime = alloc.UnknownSince is { } time && Timestamp.FromUnixNanoseconds(time.ToUnixNanoseconds()) == time;
        var since = hasTime ? alloc.UnknownSince!.Value.ToUnixNanoseconds() : alloc.ModifyTime;
        var shift = Math.Min(0, now.ToUnixNanoseconds() - since);
        var states = hasTime
            ? alloc.AllocStates!
            : [new AllocState { Value = AllocClientStatus.Unknown, Time = Timestamp.FromUnixNanoseconds(since) }];
        return (shift == 0 ? alloc : Shifted(alloc, since, shift)) with
        {
            FollowupEvalID = "",
            AllocStates = [.. states.Select(state => Shifted(state, shift))],
        };
    }

    /// <summary>If the allocation awaits a follow-up evaluation, its delay begins again. Otherwise, the delay has passed.</summary>
    private static Allocation ResumeFailure(RequestedAllocation request, long now)
    {
        var alloc = request.Given;
        var failedAt = Rescheduling.FailedAt(alloc);
        if (alloc is not { ClientStatus: AllocClientStatus.Failed, IsServerTerminal: false, NextAllocation: "" }
            || Rescheduling.Next(alloc, request.GroupOf(request.Job!)?.ReschedulePolicy, failedAt) is not { } due)
        {
            return alloc;
        }

        var shift = alloc.FollowupEvalID.Length > 0 ? now - failedAt : Math.Min(0, now - due.ToUnixNanoseconds());
        return shift == 0 && alloc.FollowupEvalID.Length == 0 ? alloc : Shifted(alloc, failedAt, shift);
    }

    // A handwritten state can lack its time, and would then leave the calendar.
    private static AllocState Shifted(AllocState state, long shift) =>
        state.Time.AddNanoseconds(shift) is var time && time > default(Timestamp) ? state with { Time = time } : state;

    private static Allocation Shifted(Allocation alloc, long failedAt, long shift) => alloc with
    {
        FollowupEvalID = "",
        CreateTime = (alloc.CreateTime > 0 ? Math.Min(alloc.CreateTime, failedAt) : failedAt) + shift,
        ModifyTime = failedAt + shift,
        // The placement derives them from these two times.
        TaskStates = null,
        RescheduleTracker = alloc.RescheduleTracker is { Events: { } events } tracker
            ? tracker with { Events = [.. events.Select(past => past with { RescheduleTime = past.RescheduleTime + shift })] }
            : alloc.RescheduleTracker,
    };
}

internal sealed record SavedFollowUp(string Trigger, string Description, Timestamp Due);
