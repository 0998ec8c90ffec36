using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Reads of scaling policies, and of the scale of jobs.</summary>
internal sealed class ScalingReadService(StateStore store, BlockingQuery blocking)
{
    public ValueTask<ListResult> ListPoliciesAsync(
        Func<ScalingPolicy, bool> filter, bool isByJob, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(new ScalingPolicyListQuery(store, filter, isByJob), options, aborted);

    public ValueTask<RowResult> FindPolicyAsync(string id, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(
            new RowQuery<TextKey, ScalingPolicy>(store, Schemas.ScalingPolicies, static state => state.ScalingPolicies, new TextKey(id)),
            options,
            aborted);

    /// <summary>The namespace of a policy; null if it does not exist.</summary>
    public string? NamespaceOfPolicy(string id) => store.Current.ScalingPolicies.Find(new TextKey(id))?.Record.Namespace;

    public ValueTask<RowResult> FindScaleAsync(string ns, string id, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(new JobScaleQuery(store, new JobKey(ns, id)), options, aborted);
}

/// <summary>
/// Reads how many allocations each group of a job has, and its scaling events. Nomad: the index is the newest of all that is shown, for a
/// missing job that of the state.
/// </summary>
internal sealed class JobScaleQuery(StateStore store, JobKey key) : IBlockingQuery<RowResult>
{
    public void Watch(ref WatchSet keys)
    {
        keys.Add(WatchKey.Exact(StateTable.Jobs, key.ToString()));
        keys.Add(WatchKey.Exact(StateTable.Allocs, key.ToString(), WatchSpace.Job));
        keys.Add(WatchKey.Exact(StateTable.ScalingEvents, key.ToString()));
    }

    public RowResult Run()
    {
        var state = store.Current;
        if (state.Jobs.Find(key)?.Record is not { } job)
        {
            return new(state.Index, null);
        }

        var events = state.ScalingEvents.Find(key)?.Record;
        List<Allocation> allocs =
            [.. state.AllocsOfJob(key).Where(static alloc => !alloc.IsTerminal && alloc.DeploymentStatus is not { Canary: true })];
        var index = allocs.Select(static alloc => alloc.ModifyIndex).Append(job.ModifyIndex).Append(events?.ModifyIndex ?? 0).Max();
        return new(index, WireBytes.Of((job, allocs, events), static (w, found) => Write(w, found.job, found.allocs, found.events)));
    }

    public ulong IndexOf(RowResult response) => response.Index;

    private static void Write(GoWriter w, Job job, List<Allocation> allocs, JobScalingEvents? events)
    {
        w.BeginObject();
        w.Member("JobID"u8, job.ID);
        w.Member("Namespace"u8, job.Namespace);
        w.Member("JobCreateIndex"u8, job.CreateIndex);
        w.Member("JobModifyIndex"u8, job.ModifyIndex);
        w.Member("JobStopped"u8, job.Stop);
        w.Name("TaskGroups"u8);
        w.BeginObject();
        foreach (var group in job.TaskGroups ?? [])
        {
            w.Name(group.Name);
            Write(w, group, allocs.FindAll(alloc => alloc.TaskGroup == group.Name), events?.Groups?.GetValueOrDefault(group.Name));
        }

        w.EndObject();
        w.EndObject();
    }

    private static void Write(GoWriter w, TaskGroup group, List<Allocation> allocs, IReadOnlyList<ScalingEvent>? events)
    {
        w.BeginObject();
        w.Member("Desired"u8, group.Count);
        w.Member("Placed"u8, (long)allocs.Count);
        w.Member("Running"u8, (long)allocs.Count(static alloc => alloc.ClientStatus == AllocClientStatus.Running));
        w.Member("Healthy"u8, (long)allocs.Count(static alloc => alloc.DeploymentStatus?.Healthy == true));
        w.Member("Unhealthy"u8, (long)allocs.Count(static alloc => alloc.DeploymentStatus?.Healthy == false));
        w.List("Events"u8, events);
        w.EndObject();
    }
}

/// <summary>Lists scaling policies. Nomad: without a policy in the whole table the index is 1.</summary>
/// <param name="store">The state.</param>
/// <param name="filter">Selects the policies.</param>
/// <param name="isByJob">Whether to sort by job and group, instead of by ID.</param>
internal sealed class ScalingPolicyListQuery(StateStore store, Func<ScalingPolicy, bool> filter, bool isByJob) : IBlockingQuery<ListResult>
{
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Whole(StateTable.ScalingPolicies));

    public ListResult Run()
    {
        var table = store.Current.ScalingPolicies;
        var policies = Tables.RecordsOf(table).Where(filter);
        if (isByJob)
        {
            policies = policies
                .OrderBy(static policy => policy.JobID, StringComparer.Ordinal)
                .ThenBy(static policy => policy.Group, StringComparer.Ordinal);
        }

        return new(
            Math.Max(1, table.Index),
            new ListPage([.. policies.Select(static policy => WireBytes.Of(policy, ScalingPolicy.WriteStub))], null));
    }

    public ulong IndexOf(ListResult response) => response.Index;
}
