using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>The rules for a state in which the simulation has nothing left to do at the current time.</summary>
internal static class SettledState
{
    public static void Check(Snapshot state, DateTimeOffset now, Auditor auditor, ApiVersion version)
    {
        Assert.Empty(auditor.Errors);
        Check(state, now);
        foreach (var job in Tables.RecordsOf(state.Jobs))
        {
            Check(state, job, auditor, version);
        }
    }

    /// <summary>
    /// Checks the rules that depend only on the state: every evaluation ends, no node exceeds its capacity, nothing runs on a node that is
    /// down, and the summaries are right.
    /// </summary>
    public static void Check(Snapshot state, DateTimeOffset now)
    {
        foreach (var node in Tables.RecordsOf(state.Nodes))
        {
            Assert.Null(OverloadOf(node, state.AllocsOnNode(UuidKey.Of(node.ID)).Where(alloc => !alloc.IsTerminal)));
        }

        foreach (var job in Tables.RecordsOf(state.Jobs))
        {
            CheckSummary(state, job);
        }

        if (state.Scheduling.PauseEvalBroker)
        {
            // What follows is the work of evaluations.
            return;
        }

        var evals = Tables.RecordsOf(state.Evals).ToList();
        Assert.DoesNotContain(
            evals,
            eval => eval.Status == EvalStatus.Pending && !(eval.DelayedUntil?.ToDateTimeOffset() > now));
        var blocked = evals.Where(eval => eval.Status == EvalStatus.Blocked).ToList();
        Assert.Distinct(blocked.Select(eval => (eval.Namespace, eval.JobID)));
        Assert.DoesNotContain(blocked, eval => state.Jobs.Find(new JobKey(eval.Namespace, eval.JobID)) is null or { Record.Stop: true });
        Assert.Empty(
            Tables.RecordsOf(state.Allocs)
                .Where(alloc => IsForgotten(state, alloc))
                .Select(alloc => $"{alloc.Name} is {alloc.ClientStatus} on a node that is down"));
        Assert.Empty(
            Tables.RecordsOf(state.Allocs)
                .Where(alloc => IsAwaitedForTooLong(state, alloc, Timestamp.FromDateTimeOffset(now)))
                .Select(alloc => $"{alloc.Name} has been unknown since {alloc.UnknownSince}"));
    }

    /// <summary>Null if the node has capacity for the allocations.</summary>
    public static string? OverloadOf(Node node, IEnumerable<Allocation> allocs)
    {
        var used = allocs.Aggregate(default(Amount), (sum, alloc) => sum + Amount.Of(alloc));
        var capacity = NodeCapacity.RoomOf(node);
        return used.Cpu > capacity.Cpu || used.Memory > capacity.Memory || used.Disk > capacity.Disk
            ? $"{node.ID}: {used} of {capacity}"
            : null;
    }

    /// <summary>Checks the additional rules for a state without requests for some time.</summary>
    public static void CheckEnd(Snapshot state)
    {
        Assert.Empty(
            Tables.RecordsOf(state.Allocs)
                .Where(alloc => IsUnsettled(state, alloc))
                .Select(alloc =>
                    $"{alloc.Name} on {state.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record.Status}: "
                    + $"{alloc.DesiredStatus} {alloc.ClientStatus} {alloc.DesiredDescription}"));
        Assert.DoesNotContain(Tables.RecordsOf(state.Nodes), node => node.DrainStrategy is { Deadline: not 0 });
        Assert.All(Tables.RecordsOf(state.Nodes), node => Assert.Equal(NodeStatus.Ready, node.Status));
        foreach (var deployment in Tables.RecordsOf(state.Deployments)
            .Where(deployment => deployment.IsActive && !WaitsForAllocation(state, deployment)))
        {
            Assert.True(WaitsForPromotion(deployment), $"{deployment.JobID}: {deployment.Status}, {deployment.TaskGroups!["g"]}");
        }
    }

    // An allocation that was already stopping keeps the last status that its client reported. Nomad: a node's change evaluates no sysbatch
    // jobs, and system jobs only where they suit the node.
    private static bool IsForgotten(Snapshot state, Allocation alloc) =>
        alloc is { IsServerTerminal: false, ClientStatus: AllocClientStatus.Pending or AllocClientStatus.Running }
        && alloc.Job is { Type: JobType.Service or JobType.Batch }
        && state.Nodes.Find(UuidKey.Of(alloc.NodeID)) is var node
        // Tests can put an allocation on a node that is down. It has no scores, because the scheduler did not place it.
        && (node is null || (node.Record.Status == NodeStatus.Down && alloc.Metrics?.ScoreMetaData is not null));

    // Nomad: the latest version of a job can keep the unknown allocations of older versions, too.
    private static bool IsAwaitedForTooLong(Snapshot state, Allocation alloc, Timestamp now) =>
        alloc is
        {
            IsServerTerminal: false,
            ClientStatus: AllocClientStatus.Unknown,
            Job.Type: JobType.Service or JobType.Batch,
            Group: { LostAfter: > 0 } group,
        }
        && alloc.IsUnknownForTooLong(group, now)
        && state.Jobs.Find(new JobKey(alloc.Namespace, alloc.JobID))?.Record.FindGroup(group.Name)
            is not { LostAfter: 0, ReplacesDisconnected: false };

    // Nomad: allocations that have ended still count when they are forgotten.
    private static void CheckSummary(Snapshot state, Job job)
    {
        var key = new JobKey(job.Namespace, job.ID);
        foreach (var (group, summary) in state.JobSummaries.Find(key)!.Record.Summary!)
        {
            var statuses = state.AllocsOfJob(key).Where(alloc => alloc.TaskGroup == group).Select(alloc => alloc.ClientStatus).ToList();
            long Of(string status) => statuses.LongCount(one => one == status);
            Assert.Equal(
                (job.ID, Of(AllocClientStatus.Pending), Of(AllocClientStatus.Running), Of(AllocClientStatus.Unknown)),
                (job.ID, summary.Starting, summary.Running, summary.Unknown));
            Assert.True(
                Of(AllocClientStatus.Complete) <= summary.Complete
                    && Of(AllocClientStatus.Failed) <= summary.Failed
                    && Of(AllocClientStatus.Lost) <= summary.Lost,
                $"{job.ID}: {summary} counts less than there is");
        }
    }

    // The client of a purged node reports nothing more. Nomad: a purge evaluates no sysbatch jobs, so their allocations are not lost.
    private static bool IsUnsettled(Snapshot state, Allocation alloc)
    {
        var isPurged = state.Nodes.Find(UuidKey.Of(alloc.NodeID)) is null;
        return alloc.IsServerTerminal
            ? !alloc.IsClientTerminal && !isPurged
            : alloc.ClientStatus is AllocClientStatus.Unknown or AllocClientStatus.Pending
                && !(isPurged && alloc.Job!.Type == JobType.Sysbatch);
    }

    private static void Check(Snapshot state, Job job, Auditor auditor, ApiVersion version)
    {
        var key = new JobKey(job.Namespace, job.ID);
        Assert.Equal((job.ID, StatusOf(state, job, key, version)), (job.ID, job.Status));
        var counts = state.JobSummaries.Find(key)!.Record.Summary!["g"];
        Assert.Equal((job.ID, auditor.Count(key)), (job.ID, counts with { Queued = 0 }));
    }

    private static string StatusOf(Snapshot state, Job job, JobKey key, ApiVersion version)
    {
        if (job.Type == JobType.System)
        {
            return job.Stop ? "dead" : "running";
        }

        if (state.AllocsOfJob(key).Any(alloc =>
            alloc.DesiredStatus == "run" && alloc.ClientStatus is "pending" or "running" or "unknown" && alloc.DesiredStatus == "run"))
        {
            return "running";
        }

        if (version is ApiVersion.Default && state.DeploymentsOfJob(key).Any(deployment => deployment.Status is "running" or "paused"))
        {
            return "running";
        }

        return state.EvalsOfJob(key).Any(eval => eval.Status is "pending" or "blocked") ? "pending" : "dead";
    }

    // Nomad: a deployment is not over while an allocation has no place, or has failed and waits for its next attempt, even if enough others
    // were healthy before.
    private static bool WaitsForAllocation(Snapshot state, Deployment deployment) =>
        state.EvalsOfJob(new JobKey(deployment.Namespace, deployment.JobID))
            .Any(eval => eval.Status is EvalStatus.Blocked or EvalStatus.Pending)
        || deployment.TaskGroups!.Values.Any(group => group.PlacedAllocs == 0);

    private static bool WaitsForPromotion(Deployment deployment) => deployment.TaskGroups!.Values.Any(
        group => group is { DesiredCanaries: > 0, Promoted: false, AutoPromote: false } && group.HealthyAllocs >= group.DesiredCanaries);
}
