using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Faults;
using NomadNodes.Errors;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Conditions;

/// <summary>
/// Changes the condition of the server, and everything that depends on it: requests in flight, the state that stale reads see, and the
/// simulation, which is the leader's work. The writer runs the changes, between two commits.
/// </summary>
internal sealed class ConditionChanges(
    CurrentCondition current,
    StateStore store,
    SimulatedClock clock,
    SimulationLoop simulation,
    HeldRequests held,
    OpenWatches watches,
    ReleasedRequests released,
    Disturbances disturbances) : IStatefulService
{
    private readonly Lock _lock = new();
    private readonly ConditionEnds _ends = new(clock, store, released);
    private DueEntry[] _phases = [];
    private bool _isLeaderless;
    private ulong _restoredAt;

    /// <summary>Gets the condition in a few words, or null if there is none.</summary>
    public string? Label => ReferenceEquals(current.Value, ServerCondition.Healthy) && Volatile.Read(ref _restoredAt) == 0
        ? null
        : string.Join(", ", Words()) is { Length: > 0 } words ? words : null;

    public ConditionView View => ConditionView.Of(current.Value, current.Now);

    /// <summary>Gets whether stale reads get an earlier state.</summary>
    public bool IsBehind => current.Value.IsBehind;

    /// <summary>Replaces the condition. A part that was already set continues, and so does an election on a follower.</summary>
    public Task<ConditionView> SetAsync(ConditionRequest request) => store.WriteAsync(_ =>
    {
        lock (_lock)
        {
            _ends.CancelAll();
            var parts = ConditionParts.Of(request);
            Set(parts, request.Gradual, isOfSweep: false);
            ScheduleEnd(parts, request.For, isOfSweep: false);
            return View;
        }
    });

    /// <summary>Starts the condition and the election of a fault rule. Returns whether anything has begun.</summary>
    public async Task<bool> TryStartAsync(FaultRule rule)
    {
        var hasBegun = rule.Condition is { } condition && await AddAsync(condition, rule.IsOfSweep);
        return (rule.Election && (await ElectAsync(rule.IsOfSweep)).Succeeded(out _, out _)) || hasBegun;
    }

    /// <summary>Ends the leader. If that is this server, it closes its watches and continues as a follower.</summary>
    public Task<Outcome<ConditionView>> ElectAsync(bool isOfSweep = false) => store.WriteAsync<Outcome<ConditionView>>(_ =>
    {
        lock (_lock)
        {
            var (before, now) = (current.Value, current.Now);
            if (before.PhaseAt(now) is not LeaderPhase.Serving)
            {
                return before.Loss is null ? ConditionErrors.ElectionInProgress : ConditionErrors.ElectionWithoutQuorum;
            }

            // The server that ended in an earlier election has returned, or there would be no quorum.
            Apply(before with { Leader = before.Leader == 1 ? 2 : 1, Term = before.Term + 1, Election = new Election(now, before.Leader) });
            disturbances.Note("an election began", isOfSweep);
            if (before.IsFollower)
            {
                watches.FailForwarded(Label!);
            }
            else
            {
                watches.Close(static _ => true, Label!);
            }

            return View;
        }
    });

    /// <summary>Only a reset clears the condition. That the indexes have gone back is a condition until the next write.</summary>
    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            Volatile.Write(ref _restoredAt, replacement.Kind is ReplacementKind.RestoreAsNomad ? replacement.State.Index : 0);
            if (replacement.Kind is ReplacementKind.Reset)
            {
                _ends.CancelAll();
                held.Fail();
                Apply(ServerCondition.Healthy);
            }
        }
    }

    /// <summary>Ends all waits for a leader, because the server is stopping.</summary>
    public void EndWaits() => held.End();

    private Task<bool> AddAsync(ConditionRequest request, bool isOfSweep) => store.WriteAsync(_ =>
    {
        lock (_lock)
        {
            var before = ConditionParts.Of(current.Value);
            var added = ConditionParts.Of(request).Without(before);
            if (added == default)
            {
                return false;
            }

            Set(before.With(added), request.Gradual, isOfSweep);
            ScheduleEnd(added, request.For, isOfSweep);
            return true;
        }
    });

    private void Set(ConditionParts parts, bool isGradual, bool isOfSweep)
    {
        var (before, now) = (current.Value, current.Now);
        var earlierLabel = Label;
        var wasServing = before.PhaseAt(now) is LeaderPhase.Serving;
        var loss = isGradual && wasServing ? QuorumLoss.Gradual(now, parts.Follower) : new QuorumLoss(now, now);
        Apply((parts.Follower && before.IsFollower ? before : ServerCondition.Healthy) with
        {
            Leader = parts.Follower ? Math.Max(1, before.Leader) : 0,
            LaggingSince = parts.Lagging ? before.LaggingSince ?? now : null,
            Loss = parts.NoQuorum ? before.Loss ?? loss : null,
        });
        if (Label != earlierLabel)
        {
            disturbances.Note(Label is { } label ? $"the condition was set: {label}" : "the condition was cleared", isOfSweep);
        }

        if (wasServing && parts is { NoQuorum: true, Follower: true })
        {
            watches.FailForwarded(Label!);
        }
    }

    private void ScheduleEnd(ConditionParts parts, string? after, bool isOfSweep)
    {
        if (DurationText.Parse(after) is { } span)
        {
            _ends.Schedule(span, () => End(parts, isOfSweep));
        }
    }

    private void End(ConditionParts parts, bool isOfSweep)
    {
        lock (_lock)
        {
            Set(ConditionParts.Of(current.Value).Without(parts), isGradual: false, isOfSweep);
        }
    }

    private void Apply(ServerCondition next)
    {
        store.Frozen.Freeze(next, store.Current);
        current.Value = next == ServerCondition.Healthy ? ServerCondition.Healthy : next;
        store.Frozen.Thaw(next);

        // Each phase is an event of the clock, so that an advance to the next event stops there.
        TimeSpan[] ends = [.. next.PhaseChanges, .. ServerSet.ChangesOf(next)];
        var now = current.Now;
        Array.ForEach(_phases, phase => phase.Dispose());
        _phases = [.. ends.Where(end => end > now).Select(end => clock.ScheduleAt(end.Ticks, FollowPhase))];
        FollowPhase();
    }

    private void FollowPhase()
    {
        lock (_lock)
        {
            var isLeaderless = current.Phase is not LeaderPhase.Serving;
            if (isLeaderless == _isLeaderless)
            {
                return;
            }

            _isLeaderless = isLeaderless;
            if (isLeaderless)
            {
                simulation.OnLeaderLost();
                return;
            }

            simulation.OnLeaderElected();
            held.Release();
        }
    }

    private IEnumerable<string> Words()
    {
        var view = View;
        (bool Applies, string Word)[] words =
        [
            (view.Follower, "follower"),
            (view.Lagging, "lagging"),
            (view.NoQuorum, "no quorum"),
            (view.Election, "election"),
            (Volatile.Read(ref _restoredAt) == store.Current.Index, "restored"),
        ];
        return words.Where(word => word.Applies).Select(word => word.Word);
    }
}
