using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Reads jobs and the objects that belong to them.</summary>
internal sealed class JobReadService(StateStore store, BlockingQuery blocking)
{
    public ValueTask<Outcome<ListResult>> ListAsync(JobListRequest request, ReadOptions options, CancellationToken aborted)
    {
        return RowFilter<Job>.Create(request.Filter, () => JobFilterType.Instance, aborted).Succeeded(out var filter, out var error)
            ? blocking.RunAsync(
                new JobListQuery(store, request, options.Narrow(filter, static job => job.Namespace, NamespaceCapability.ListJobs)),
                options,
                aborted)
            : new(error);
    }

    /// <summary>
    /// Lists jobs with their allocations and their latest deployment, the latest change first. User interfaces read this list.
    /// </summary>
    public ValueTask<Outcome<ListResult>> ListStatusesAsync(
        JobStatusesSelection selection, string filterText, ReadOptions options, CancellationToken aborted)
    {
        if (!RowFilter<Job>.Create(filterText, () => JobFilterType.Instance, aborted).Succeeded(out var filter, out var error))
        {
            return new(JobStatusesQuery.ToServerError(error));
        }

        var query = new JobStatusesQuery(
            store, selection, options.Narrow(filter, static job => job.Namespace, NamespaceCapability.ReadJob));
        return blocking.RunAsync(query, options, aborted);
    }

    public ValueTask<Outcome<RowResult>> FindAsync(string ns, string id, ReadOptions options, CancellationToken aborted) =>
        RunAsync(new RowQuery<JobKey, Job>(store, Schemas.Jobs, static state => state.Jobs, new JobKey(ns, id)), options, aborted);

    public ValueTask<Outcome<RowResult>> SummaryAsync(string ns, string id, ReadOptions options, CancellationToken aborted) =>
        RunAsync(
            new RowQuery<JobKey, JobSummary>(store, Schemas.JobSummaries, static state => state.JobSummaries, new JobKey(ns, id)),
            options,
            aborted);

    public Outcome<TaskActionList> ActionsOf(string ns, string id) =>
        store.Current.Jobs.Find(new JobKey(ns, id)) is { } row ? new TaskActionList(row.Record) : JobErrors.Unknown(id);

    public ValueTask<Outcome<RowResult>> VersionsAsync(
        string ns, string id, VersionDiffs diffs, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(new JobVersionsQuery(store, new JobKey(ns, id), diffs), options, aborted);

    public ValueTask<Outcome<RowResult>> SubmissionAsync(
        string ns, string id, ulong version, ReadOptions options, CancellationToken aborted) =>
        RunAsync(new JobSubmissionQuery(store, new JobKey(ns, id), version), options, aborted);

    /// <summary>
    /// Nomad: if <paramref name="all"/> is false and the job exists, allocations of a purged job with the same ID are left out.
    /// </summary>
    public ValueTask<Outcome<ListResult>> AllocationsAsync(string ns, string id, bool all, ReadOptions options, CancellationToken aborted)
    {
        var job = new JobKey(ns, id);
        var query = new GroupListQuery<JobKey, Allocation>(
            store, static state => state.Allocs, AllocIndexes.ByJob, job, WatchOf(StateTable.Allocs, job))
        {
            Choice = all ? null : state => OfIncarnation<Allocation>(state, job, static alloc => alloc.Job?.CreateIndex),
            BranchOf = NameBranch.WatchedPartOfMissing,
        };
        return RunAsync(query, options, aborted);
    }

    public ValueTask<Outcome<ListResult>> EvaluationsAsync(string ns, string id, ReadOptions options, CancellationToken aborted)
    {
        var job = new JobKey(ns, id);
        var query = new GroupListQuery<JobKey, Evaluation>(
            store, static state => state.Evals, EvalIndexes.ByJob, job, WatchOf(StateTable.Evals, job))
        {
            BranchOf = NameBranch.WatchedPartOfMissing,
        };
        return RunAsync(query, options, aborted);
    }

    /// <summary>
    /// Nomad: if <paramref name="all"/> is false and the job exists, deployments of a purged job with the same ID are left out.
    /// </summary>
    public ValueTask<Outcome<ListResult>> DeploymentsAsync(string ns, string id, bool all, ReadOptions options, CancellationToken aborted)
    {
        var job = new JobKey(ns, id);
        var query = new GroupListQuery<JobKey, Deployment>(
            store, static state => state.Deployments, DeploymentIndexes.ByJob, job, WatchOf(StateTable.Deployments, job))
        {
            Choice = all ? null : state => OfIncarnation<Deployment>(state, job, static deployment => deployment.JobCreateIndex),
            BranchOf = NameBranch.WatchedPartOfMissing,
        };
        return RunAsync(query, options, aborted);
    }

    public ValueTask<Outcome<RowResult>> LatestDeploymentAsync(string ns, string id, ReadOptions options, CancellationToken aborted) =>
        RunAsync(new LatestDeploymentQuery(store, new JobKey(ns, id)), options, aborted);

    private static WatchKey WatchOf(StateTable table, JobKey job) => WatchKey.Exact(table, job.ToString(), WatchSpace.Job);

    private static Func<T, bool> OfIncarnation<T>(Snapshot state, JobKey job, Func<T, ulong?> createIndexOf) =>
        state.Jobs.Find(job) is { } row ? record => createIndexOf(record) == row.Record.CreateIndex : static _ => true;

    private async ValueTask<Outcome<TResult>> RunAsync<TResult>(
        IBlockingQuery<TResult> query, ReadOptions options, CancellationToken aborted)
        where TResult : notnull
    {
        return await blocking.RunAsync(query, options, aborted);
    }
}

/// <summary>Lists the jobs of one or all namespaces. Nomad: with all namespaces and a prefix, the order cannot be reversed.</summary>
internal sealed class JobListQuery(StateStore store, JobListRequest request, RowFilter<Job> filter) : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys)
    {
        if (request.IsOfAllNamespaces)
        {
            keys.Add(WatchKey.Whole(StateTable.Jobs));
            keys.Add(WatchKey.Whole(StateTable.JobSummaries));
            return;
        }

        var prefix = new JobKey(request.Namespace, request.Prefix).ToString();
        keys.Add(WatchKey.Prefix(StateTable.Jobs, prefix));
        keys.Add(WatchKey.Prefix(StateTable.JobSummaries, prefix));
    }

    public Outcome<ListResult> Run()
    {
        var down = request.Options.Reverse && !(request.IsOfAllNamespaces && request.Prefix.Length > 0);
        return JobScan.Page(store.Current, request, filter, down, null);
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;
}

/// <summary>
/// Finds the latest deployment of a job. Nomad: deployments of a purged job with the same ID do not count. If there is none, the response
/// is null. The index is that of all deployments.
/// </summary>
internal sealed class LatestDeploymentQuery(StateStore store, JobKey job) : IBlockingQuery<RowResult>
{
    private static readonly byte[] Nothing = "null"u8.ToArray();

    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Exact(StateTable.Deployments, job.ToString(), WatchSpace.Job));

    public RowResult Run()
    {
        var state = store.Current;
        var incarnation = state.Jobs.Find(job)?.Record.CreateIndex;
        Deployment? latest = null;
        foreach (var deployment in state.DeploymentsOfJob(job))
        {
            if (deployment.JobCreateIndex == (incarnation ?? deployment.JobCreateIndex)
                && deployment.CreateIndex >= (latest?.CreateIndex ?? 0))
            {
                latest = deployment;
            }
        }

        return latest is null
            ? new(state.Deployments.Index, Nothing)
            : new(state.Deployments.Index, null, state.Deployments.Find(UuidKey.Of(latest.ID)));
    }

    public ulong IndexOf(RowResult response) => response.Index;
}

/// <summary>The parameters of a list of jobs.</summary>
/// <param name="Namespace">The namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Prefix">The beginning of the IDs, or an empty string.</param>
/// <param name="Filter">The filter expression, or an empty string.</param>
/// <param name="WithMeta">Whether to include the Meta of the jobs.</param>
/// <param name="Options">The page.</param>
internal sealed record JobListRequest(string Namespace, string Prefix, string Filter, bool WithMeta, ListOptions Options)
{
    public bool IsOfAllNamespaces => Namespace == "*";
}
