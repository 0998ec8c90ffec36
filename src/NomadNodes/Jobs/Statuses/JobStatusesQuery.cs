using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Selects the jobs of the list of statuses.</summary>
/// <param name="Namespace">The namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Jobs">The keys of the jobs, or null for all jobs.</param>
/// <param name="WithChildren">Whether to include the children of periodic and parameterized jobs.</param>
/// <param name="Page">The page. Its token is a <see cref="JobStatusesToken"/>.</param>
internal sealed record JobStatusesSelection(string Namespace, IReadOnlySet<JobKey>? Jobs, bool WithChildren, ListOptions Page);

/// <summary>Lists the statuses of jobs. Nomad: the index is the highest one on the page, so other changes do not wake the reader.</summary>
internal sealed class JobStatusesQuery(StateStore store, JobStatusesSelection selection, RowFilter<Job> filter)
    : IBlockingQuery<Outcome<ListResult>>
{
    private List<JobKey>? _shown;
    private bool _hasOtherJobs;

    /// <summary>Nomad: this list returns another status than others for a filter that cannot be used.</summary>
    public static ApiError ToServerError(ApiError error) => new(500, error.Text);

    public void Watch(ref WatchSet keys)
    {
        keys.Add(WatchKey.Whole(StateTable.Jobs));
        keys.Add(WatchKey.Whole(StateTable.Allocs));
        keys.Add(WatchKey.Whole(StateTable.Deployments));
    }

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        List<Job> page = [];
        Job? next = null;
        foreach (var job in Ordered(state))
        {
            var isMatch = filter.Matches(job, out var error);
            if (error is not null)
            {
                return ToServerError(error);
            }

            if (!isMatch)
            {
                continue;
            }

            if (selection.Page.PerPage != 0 && page.Count >= selection.Page.PerPage)
            {
                next = job;
                break;
            }

            page.Add(job);
        }

        NoteShown(page);
        var children = ChildrenOf(state, next is null ? page : [.. page, next]);
        // Nomad: the job that begins the next page counts, too.
        var index = next is null ? 0 : JobStatusView.Of(state, next, children).Index;
        List<ReadOnlyMemory<byte>> pieces = [];
        foreach (var job in page)
        {
            var status = JobStatusView.Of(state, job, children);
            index = Math.Max(index, status.Index);
            pieces.Add(WireBytes.Of(status));
        }

        return new ListResult(index, new ListPage(pieces, next is null ? null : JobStatusesToken.Format(next, page.LastOrDefault())));
    }

    public ulong IndexOf(Outcome<ListResult> response) =>
        response.Succeeded(out var list, out _) && !_hasOtherJobs ? list.Index : ulong.MaxValue;

    private IEnumerable<Job> Ordered(Snapshot state)
    {
        var jobs = Tables.RecordsOf(state.Jobs).Where(IsWanted);
        if (selection.Page.NextToken.Length > 0)
        {
            var token = JobStatusesToken.Parse(selection.Page.NextToken);
            jobs = jobs.Where(job => token.Includes(job, selection.Page.Reverse));
        }

        // The sort is stable, so jobs of one index stay in the order of their keys.
        return selection.Page.Reverse ? jobs.OrderBy(static job => job.ModifyIndex) : jobs.OrderByDescending(static job => job.ModifyIndex);
    }

    private bool IsWanted(Job job) =>
        (selection.Namespace == Permission.AllNamespaces || job.Namespace == selection.Namespace)
        && (selection.WithChildren || job.ParentID.Length == 0)
        && selection.Jobs?.Contains(new JobKey(job.Namespace, job.ID)) is not false;

    // A job that leaves the page does not increase the highest index, but must wake the reader, too.
    private void NoteShown(List<Job> page)
    {
        var shown = page.ConvertAll(static job => new JobKey(job.Namespace, job.ID));
        shown.Sort();
        _hasOtherJobs = _shown is not null && !_shown.SequenceEqual(shown);
        _shown ??= shown;
    }

    private static ILookup<JobKey, Job>? ChildrenOf(Snapshot state, List<Job> page) => page.Exists(static job => job.IsLaunchedLater)
        ? Tables.RecordsOf(state.Jobs)
            .Where(static job => job.ParentID.Length > 0)
            .ToLookup(static job => new JobKey(job.Namespace, job.ParentID))
        : null;
}
