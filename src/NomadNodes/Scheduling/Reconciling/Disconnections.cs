using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Creates the follow-up evaluations for failed allocations that are replaced later, and for disconnected ones.</summary>
internal static class Disconnections
{
    internal static void Handle(EvaluationRun run, TaskGroup group, GroupAllocs allocs, ChangeCounts changes)
    {
        foreach (var alloc in allocs.Of(AllocAction.Abandon))
        {
            run.Plan.Update(Unknown(run, alloc, followUp: ""), UpdateReason.Unknown);
            changes.Disconnect++;
        }

        if (allocs.Disconnecting.Count == 0 && allocs.RescheduleLater.Count == 0)
        {
            return;
        }

        var hasTimeout = group.LostAfter > 0 || !group.PreventRescheduleOnLost;
        var timeouts = run.FollowUps!.Add(
            EvalTrigger.MaxDisconnectTimeout,
            Descriptions.EvalDisconnectTimeout,
            hasTimeout ? allocs.Disconnecting.Select(alloc => (alloc.ID, run.Now.AddNanoseconds(group.LostAfter))) : []);

        var later = allocs.RescheduleLater.Select(alloc => (alloc.ID, Due(alloc, group, Rescheduling.FailedAt(alloc))))
            .Concat(allocs.Disconnecting.Select(alloc => (alloc.ID, ReplacementDue(run, alloc, group))));
        var reschedules = run.FollowUps.Add(
            EvalTrigger.AllocReschedule,
            Descriptions.EvalReschedule,
            later.Where(entry => entry.Item2 is not null).Select(entry => (entry.ID, entry.Item2!.Value)));

        foreach (var alloc in allocs.RescheduleLater)
        {
            run.Plan.Update(alloc with { FollowupEvalID = reschedules[alloc.ID] }, UpdateReason.FollowUp);
        }

        foreach (var alloc in allocs.Disconnecting)
        {
            var followUp = reschedules.GetValueOrDefault(alloc.ID) ?? timeouts.GetValueOrDefault(alloc.ID, "");
            run.Plan.Update(Unknown(run, alloc, followUp), UpdateReason.Unknown);
        }

        changes.RescheduleLater += reschedules.Count;
        changes.Disconnect += allocs.Disconnecting.Count;
        changes.Ignore += allocs.Disconnecting.Count;
    }

    internal static Allocation Unknown(EvaluationRun run, Allocation alloc, string followUp) => alloc with
    {
        ClientStatus = AllocClientStatus.Unknown,
        ClientDescription = Descriptions.AllocUnknown,
        AllocStates = [.. alloc.AllocStates ?? [], new AllocState { Value = AllocClientStatus.Unknown, Time = run.Now }],
        FollowupEvalID = followUp,
    };

    private static Timestamp? ReplacementDue(EvaluationRun run, Allocation alloc, TaskGroup group) =>
        !group.ReplacesDisconnected ? null : group.ReplacesAtOnce(run.Inputs.Version) ? run.Now : Due(alloc, group, run.NowNanoseconds);

    private static Timestamp? Due(Allocation alloc, TaskGroup group, long failedAt) =>
        Rescheduling.Next(alloc, alloc.Group?.ReschedulePolicy ?? group.ReschedulePolicy, failedAt);
}

/// <summary>The settings of a group for allocations on disconnected nodes.</summary>
internal static class Disconnection
{
    /// <summary>The value of AllocState.Field for the client status.</summary>
    private const ulong ClientStatusField = 0;

    private const long DefaultKillTimeout = 5_000_000_000;

    // The members are public for the same reason as those of AllocationStates.
    extension(TaskGroup group)
    {
        /// <summary>Gets the nanoseconds until the allocation is lost. With 0, it is lost at once.</summary>
        public long LostAfter => group.Disconnect?.LostAfter ?? group.MaxClientDisconnect ?? 0;

        /// <summary>Gets the nanoseconds until a disconnected client stops the allocation, or 0 if it does not.</summary>
        public long StopsAfter => group.Disconnect?.StopOnClientAfter ?? group.StopAfterClientDisconnect ?? 0;

        public bool ReplacesDisconnected => group.Disconnect?.Replace ?? !group.PreventRescheduleOnLost;

        public string Reconciles => group.Disconnect?.Reconcile is { Length: > 0 } strategy ? strategy : "best_score";

        /// <summary>Gets whether an unknown allocation is replaced regardless of the reschedule block.</summary>
        public bool ReplacesAtOnce(ApiVersion version) =>
            group.Disconnect is not null && version.Has(VersionRules.DisconnectBlockReplacesAtOnce);

        /// <summary>Gets whether an allocation on a node that is down stays unknown, while a new one takes its place.</summary>
        public bool Abandons(ApiVersion version) =>
            group is { Disconnect.Replace: false, LostAfter: 0 } && version.Has(VersionRules.NoReplaceWithoutLostAfterAbandons);

        /// <summary>
        /// Gets the time at which a client that is lost now has stopped the allocation. Nomad: this includes the longest kill_timeout, at
        /// least its default, but no shutdown_delay.
        /// </summary>
        public Timestamp StoppedOnClient(Timestamp now) => now
            .AddNanoseconds(group.StopsAfter)
            .AddNanoseconds((group.Tasks ?? []).Select(task => task.KillTimeout).Append(DefaultKillTimeout).Max());
    }

    extension(Allocation alloc)
    {
        /// <summary>
        /// Gets whether the allocation has been unknown for longer than its group allows. Nomad: it keeps the time of its own version until
        /// it is updated.
        /// </summary>
        public bool IsUnknownForTooLong(TaskGroup group, Timestamp now) =>
            !group.PreventRescheduleOnLost
            && now >= (alloc.UnknownSince ?? Timestamp.FromUnixNanoseconds(alloc.ModifyTime))
                .AddNanoseconds(alloc.Group is { LostAfter: > 0 } own ? own.LostAfter : group.LostAfter);

        /// <summary>Gets whether the allocation runs on a node that has come back, and this is not recorded yet.</summary>
        public bool IsBack =>
            alloc.ClientStatus == AllocClientStatus.Running
            && (alloc.AllocStates ?? []).LastOrDefault(state => state.Field == ClientStatusField) is { Value: AllocClientStatus.Unknown };

        /// <summary>Nomad: an unknown allocation that should stop is never lost. Only its client can end it.</summary>
        public bool StaysUnknown => alloc is { IsServerTerminal: true, ClientStatus: AllocClientStatus.Unknown };

        public bool WasUnknown =>
            (alloc.AllocStates ?? []).Any(state => state is { Field: ClientStatusField, Value: AllocClientStatus.Unknown });
    }
}

/// <summary>
/// Decides which allocation stays if a node comes back and the allocation has already been replaced. The group can configure this.
/// </summary>
internal static class Reconnection
{
    internal static bool IsReturning(EvaluationRun run, Allocation alloc) =>
        (alloc.IsBack || alloc.ClientStatus == AllocClientStatus.Unknown)
        && run.FindNode(alloc.NodeID) is { Status: NodeStatus.Initializing or NodeStatus.Ready };

    internal static List<(Allocation Alloc, string Description)> ToStop(TaskGroup group, IReadOnlyList<Allocation> remaining)
    {
        var losers = new List<(Allocation, string)>();
        foreach (var original in remaining)
        {
            if (!original.WasUnknown || original.ClientStatus == AllocClientStatus.Unknown)
            {
                continue;
            }

            if (remaining.FirstOrDefault(alloc => alloc.PreviousAllocation == original.ID) is not { } replacement)
            {
                continue;
            }

            losers.Add(
                KeepsOriginal(group.Reconciles, original, replacement)
                    ? (replacement, Descriptions.AllocReconnected)
                    : (original, Descriptions.AllocNotNeeded));
        }

        return losers;
    }

    private static bool KeepsOriginal(string strategy, Allocation original, Allocation replacement)
    {
        if (original.Job?.Version < replacement.Job?.Version)
        {
            return false;
        }

        return strategy switch
        {
            "keep_original" => true,
            "keep_replacement" => false,
            "longest_running" => StartedAt(original) <= StartedAt(replacement),
            _ => Score(original) >= Score(replacement),
        };
    }

    private static long StartedAt(Allocation alloc) => (alloc.TaskStates?.Values ?? [])
        .Where(task => !task.StartedAt.IsZero)
        .Select(task => task.StartedAt.ToUnixNanoseconds())
        .DefaultIfEmpty(alloc.CreateTime)
        .Max();

    private static double Score(Allocation alloc) => alloc.Metrics?.ScoreMetaData is [var best, ..] ? best.NormScore : 0;
}
