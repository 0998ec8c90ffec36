using NomadNodes.Errors;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>
/// Lists the jobs of a pool. Nomad: the list contains only jobs that name the pool, also for the pool <c>all</c>. With all namespaces, the
/// order cannot be reversed. For a pool that does not exist, the list is empty, the index is 0 and the filter is not parsed. Nor is it
/// parsed for a caller who may list jobs in no namespace at all. With one namespace, the filter is applied to the jobs of all pools, and a
/// change of any of these jobs wakes the reader.
/// </summary>
/// <param name="mode">Has the version, which a reset can change while the reader waits.</param>
internal sealed class NodePoolJobsQuery(
    StateStore store, string pool, JobListRequest request, ReadOptions options, CurrentMode mode, CancellationToken aborted)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys)
    {
        keys.Add(WatchKey.Exact(StateTable.NodePools, pool));
        if (request.IsOfAllNamespaces)
        {
            // Nomad: a pool without jobs has no separate position in the table that a reader could watch.
            var hasJobs = Tables.RecordsOf(store.Current.Jobs).Any(IsInPool);
            keys.Add(hasJobs ? WatchKey.Exact(StateTable.Jobs, pool, WatchSpace.Pool) : WatchKey.Whole(StateTable.Jobs));
            keys.Add(WatchKey.Exact(StateTable.JobSummaries, pool, WatchSpace.Pool));
            return;
        }

        var prefix = new JobKey(request.Namespace, "").ToString();
        keys.Add(WatchKey.Prefix(StateTable.Jobs, prefix));
        keys.Add(WatchKey.Prefix(StateTable.JobSummaries, prefix));
    }

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        if (state.NodePools.Find(new TextKey(pool)) is null)
        {
            return new ListResult(0, ListPage.Empty);
        }

        var version = mode.ApiVersion;
        var filterText = MayListAnyNamespace(state) ? request.Filter : "";
        if (!RowFilter<Job>.Create(filterText, version, JobFilterType.In, aborted: aborted).Succeeded(out var filter, out var error))
        {
            return error;
        }

        var narrowed = options.Narrow(filter, static job => job.Namespace, NamespaceCapability.ListJobs);
        var down = request.Options.Reverse && !version.Has(VersionRules.PoolJobsAreNeverReversed);
        return request.IsOfAllNamespaces
            ? JobScan.Page(state, request, narrowed, down: false, IsInPool)
            : JobScan.Page(state, request, narrowed.And(IsInPool), down, null);
    }

    private bool MayListAnyNamespace(Snapshot state) =>
        Tables.RecordsOf(state.Namespaces).Any(ns => options.Shows(ns.Name, NamespaceCapability.ListJobs));

    private bool IsInPool(Job job) => job.NodePool == pool;

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;
}
