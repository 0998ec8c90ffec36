using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>A run of the garbage collection. Each type of object that is removed takes a separate index.</summary>
internal sealed class GarbageRun(WriteTransaction write, GarbageThresholds thresholds, NodeEvaluations evaluations)
{
    /// <summary>
    /// Nomad: allocations that have ended are removed individually. An evaluation is removed when none of its allocations remains.
    /// </summary>
    public void CollectEvaluations()
    {
        List<Evaluation> evals = [];
        List<Allocation> allocs = [];
        foreach (var eval in Where(write.Evals.Rows(), eval => eval.IsTerminal && IsOlder(eval.ModifyTime, thresholds.Of(eval))))
        {
            List<Allocation> own = [.. write.AllocsOfEval(UuidKey.Of(eval.ID))];
            var over = own.FindAll(alloc => IsGarbage(alloc, thresholds.Of(eval)));
            allocs.AddRange(over);
            if (over.Count == own.Count && !CopiedWork.IsMark(eval, write))
            {
                evals.Add(eval);
            }
        }

        if (evals.Count + allocs.Count == 0)
        {
            return;
        }

        var index = write.NextIndex();
        var effects = new JobEffects(write);
        foreach (var alloc in allocs)
        {
            write.Allocs.Remove(UuidKey.Of(alloc.ID), index);
            effects.Removed(alloc);
        }

        effects.Store(EventType.JobRegistered);
        evals.ForEach(eval => write.Evals.Remove(UuidKey.Of(eval.ID), index));
    }

    public void CollectJobs()
    {
        var jobs = Where(write.Jobs.Rows(), IsGarbage);
        if (jobs.Count == 0)
        {
            return;
        }

        write.NextIndex();
        foreach (var job in jobs)
        {
            Remove(job);
        }
    }

    public void CollectDeployments()
    {
        var deployments = Where(write.Deployments.Rows(), IsGarbage);
        if (deployments.Count == 0)
        {
            return;
        }

        var index = write.NextIndex();
        foreach (var deployment in deployments)
        {
            write.Deployments.Remove(UuidKey.Of(deployment.ID), index);
        }
    }

    /// <summary>Nomad: local tokens are removed before global ones.</summary>
    public void CollectTokens()
    {
        Collect(token => !token.Global && IsGarbage(token));
        Collect(token => token.Global && IsGarbage(token));

        void Collect(Func<ACLToken, bool> isWanted)
        {
            var tokens = Where(write.Acl.Tokens.Rows(), isWanted);
            if (tokens.Count == 0)
            {
                return;
            }

            var index = write.NextIndex();
            foreach (var token in tokens)
            {
                write.Acl.Tokens.Remove(UuidKey.Of(token.AccessorID), index);
                write.Events.ACLToken(EventType.ACLTokenDeleted, token);
            }
        }
    }

    public void CollectOneTimeTokens()
    {
        var tokens = Where(write.Acl.OneTimeTokens.Rows(), token => token.ExpiresAt < write.Now);
        if (tokens.Count == 0)
        {
            return;
        }

        var index = write.NextIndex();
        foreach (var token in tokens)
        {
            write.Acl.OneTimeTokens.Remove(UuidKey.Of(token.OneTimeSecretID), index);
        }
    }

    public void CollectNodes(NodeAgentStates agents, CurrentMode mode)
    {
        var nodes = Where(write.Nodes.Rows(), IsGarbage);
        if (nodes.Count == 0)
        {
            return;
        }

        var index = write.NextIndex();
        foreach (var node in nodes)
        {
            PurgedAgents.RememberCollected(write, node, agents, mode);
            write.Nodes.Remove(UuidKey.Of(node.ID), index);
        }

        foreach (var node in nodes)
        {
            evaluations.Create(write, node, index);
        }
    }

    private bool IsGarbage(Allocation alloc, TimeSpan threshold)
    {
        var job = write.Jobs.Find(new JobKey(alloc.Namespace, alloc.JobID));
        return IsOlder(alloc.ModifyTime, threshold)
            && IsOver(alloc)
            && !RescheduleRules.OutlastsCollection(alloc, job, write.Now)
            && !(job is not null && IsWorkOf(job, alloc));
    }

    // Nomad: an allocation is kept while its client still runs it, even if it should stop, and while it waits for its replacement.
    private bool IsOver(Allocation alloc) =>
        alloc.IsTerminal
        && alloc.ClientStatus != AllocClientStatus.Running
        && (alloc.FollowupEvalID.Length == 0 || write.Evals.Find(UuidKey.Of(alloc.FollowupEvalID)) is not { IsTerminal: false });

    // Nomad: the results of a batch job's current version are kept as long as the job is not dead, because its work would otherwise be
    // repeated.
    private bool IsWorkOf(Job job, Allocation alloc) =>
        job.Type is JobType.Batch or JobType.Sysbatch
        && (job.Status != JobStatus.Dead || !(job.Stop || (thresholds.IsForced && !HasTaggedVersion(job))))
        && alloc.CreateIndex >= job.JobModifyIndex;

    private bool IsGarbage(Job job)
    {
        if (job.Status != JobStatus.Dead || !(job.Stop || EndsByItself(job)) || HasTaggedVersion(job))
        {
            return false;
        }

        var key = new JobKey(job.Namespace, job.ID);
        var last = job.SubmitTime;
        foreach (var eval in write.EvalsOfJob(key))
        {
            if (!eval.IsTerminal)
            {
                return false;
            }

            last = Math.Max(last, eval.ModifyTime);
        }

        // Batch work can end long after the job's last evaluation.
        return IsOlder(last, thresholds.Jobs)
            && write.AllocsOfJob(key).All(alloc => IsOver(alloc) && IsOlder(alloc.ModifyTime, thresholds.Jobs));
    }

    // Nomad: a tagged version keeps its job.
    private bool HasTaggedVersion(Job job) => JobVersions.Of(write, job).Any(version => version.VersionTag is not null);

    // Nomad: all other jobs are garbage only after they were stopped.
    private static bool EndsByItself(Job job) => job is { Type: JobType.Batch or JobType.Sysbatch, IsLaunchedLater: false };

    // Nomad: a deployment is kept as long as one of its allocations is live.
    private bool IsGarbage(Deployment deployment) =>
        !deployment.IsActive
        && IsOlder(deployment.ModifyTime, thresholds.Deployments)
        && write.AllocsOfJob(new JobKey(deployment.Namespace, deployment.JobID))
            .All(alloc => alloc.IsTerminal || alloc.DeploymentID != deployment.ID);

    // Nomad: the time of the status has a resolution of one second. In a forced run, a status of the current second is therefore old
    // enough.
    private bool IsGarbage(Node node) =>
        node.Status == NodeStatus.Down
        // The dead nodes of clutter stay for the whole test.
        && (thresholds.IsForced || !ClutterIds.Contains(node.ID))
        && IsOlder(node.StatusUpdatedAt * 1_000_000_000, thresholds.Nodes)
        && write.AllocsOnNode(UuidKey.Of(node.ID)).All(alloc => alloc.IsTerminal);

    private bool IsGarbage(ACLToken token) =>
        !token.ExpirationTime.IsZero && token.ExpirationTime <= Before(thresholds.Tokens);

    private bool IsOlder(long unixNanoseconds, TimeSpan threshold) => Timestamp.FromUnixNanoseconds(unixNanoseconds) <= Before(threshold);

    private Timestamp Before(TimeSpan threshold) => write.Now.AddNanoseconds(-long.CreateSaturating(threshold.TotalNanoseconds));

    private void Remove(Job job)
    {
        var key = new JobKey(job.Namespace, job.ID);
        foreach (var alloc in write.AllocsOfJob(key))
        {
            write.Allocs.Remove(UuidKey.Of(alloc.ID), write.Index);
        }

        foreach (var eval in write.EvalsOfJob(key))
        {
            write.Evals.Remove(UuidKey.Of(eval.ID), write.Index);
        }

        foreach (var deployment in write.DeploymentsOfJob(key))
        {
            write.Deployments.Remove(UuidKey.Of(deployment.ID), write.Index);
        }

        JobRemoval.RemoveRecords(write, key);
        write.Jobs.Remove(key, write.Index);
        write.Events.Job(EventType.JobBatchDeregistered, job, deleted: true);
    }

    private static List<T> Where<TKey, T>(SortedTree<TKey, Row<T>> rows, Func<T, bool> isWanted)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        List<T> found = [];
        foreach (var record in rows.Records())
        {
            if (isWanted(record))
            {
                found.Add(record);
            }
        }

        return found;
    }
}
