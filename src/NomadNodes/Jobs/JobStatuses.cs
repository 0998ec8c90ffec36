using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>
/// Lists jobs with their allocations and their latest deployment, the latest change first. User interfaces read this list.
/// </summary>
internal sealed class JobStatuses(StateStore store, BlockingQuery blocking)
{
    public ValueTask<Outcome<ListResult>> ListAsync(
        JobStatusesSelection selection, string filterText, ReadOptions options, CancellationToken aborted)
    {
        if (!RowFilter<Job>.Create(filterText, () => JobFilterType.Instance).Succeeded(out var filter, out var error))
        {
            return new(JobStatusesQuery.ToServerError(error));
        }

        var query = new JobStatusesQuery(
            store, selection, options.Narrow(filter, static job => job.Namespace, NamespaceCapability.ReadJob));
        return blocking.RunAsync(query, options, aborted);
    }
}

/// <summary>Selects the jobs of the list.</summary>
/// <param name="Namespace">The namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Jobs">The keys of the jobs, or null for all jobs.</param>
/// <param name="WithChildren">Whether to include the children of periodic and parameterized jobs.</param>
/// <param name="Page">The page. Nomad: its token is the ModifyIndex of the first job.</param>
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

        return new ListResult(index, new ListPage(pieces, next?.ModifyIndex.ToString(CultureInfo.InvariantCulture)));
    }

    public ulong IndexOf(Outcome<ListResult> response) =>
        response.Succeeded(out var list, out _) && !_hasOtherJobs ? list.Index : ulong.MaxValue;

    private IEnumerable<Job> Ordered(Snapshot state)
    {
        var jobs = Tables.RecordsOf(state.Jobs).Where(IsWanted);
        var token = selection.Page.NextToken;
        // A token that is not a number is 0.
        _ = ulong.TryParse(token, NumberStyles.None, CultureInfo.InvariantCulture, out var first);
        return selection.Page.Reverse
            ? jobs.Where(job => token.Length == 0 || job.ModifyIndex >= first).OrderBy(static job => job.ModifyIndex)
            : jobs.Where(job => token.Length == 0 || job.ModifyIndex <= first).OrderByDescending(static job => job.ModifyIndex);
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

/// <summary>One job of the list.</summary>
internal sealed class JobStatusView : IWireForm
{
    private readonly Job _job;
    private readonly List<Job>? _children;
    private readonly List<Allocation> _allocs;
    private readonly Deployment? _latest;

    private JobStatusView(Job job, List<Job>? children, List<Allocation> allocs, Deployment? latest)
    {
        (_job, _children, _allocs, _latest) = (job, children, allocs, latest);
        Index = allocs.Select(static alloc => alloc.ModifyIndex)
            .Concat((children ?? []).Select(static child => child.ModifyIndex))
            .Append(latest?.ModifyIndex ?? 0)
            .Append(job.ModifyIndex)
            .Max();
    }

    /// <summary>Gets the highest index of the job, its allocations and its deployment.</summary>
    public ulong Index { get; }

    public static JobStatusView Of(Snapshot state, Job job, ILookup<JobKey, Job>? children)
    {
        var key = new JobKey(job.Namespace, job.ID);
        return new JobStatusView(
            job,
            job.IsLaunchedLater ? [.. children?[key] ?? []] : null,
            [.. state.AllocsOfJob(key)],
            state.DeploymentsOfJob(key).OrderBy(static deployment => deployment.CreateIndex).LastOrDefault());
    }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("ID"u8, _job.ID);
        w.Member("Namespace"u8, _job.Namespace);
        w.Member("Name"u8, _job.Name);
        w.Member("Type"u8, _job.Type);
        w.Member("NodePool"u8, _job.NodePool);
        w.List("Datacenters"u8, _job.Datacenters);
        w.Member("Priority"u8, _job.Priority);
        w.Member("Version"u8, _job.Version);
        w.Member("SubmitTime"u8, _job.SubmitTime);
        w.Member("ModifyIndex"u8, _job.ModifyIndex);
        WriteAllocs(w);
        w.Member("GroupCountSum"u8, (_job.TaskGroups ?? []).Sum(group => group.Count));
        w.List("ChildStatuses"u8, _children?.ConvertAll(child => child.Status));
        w.Member("ParentID"u8, _job.ParentID);
        WriteDeployment(w);
        w.Member("Stop"u8, _job.Stop);
        w.Member("IsPack"u8, _job.Meta?.ContainsKey("pack.name") == true);
        w.Member("Status"u8, _job.Status);
        w.EndObject();
    }

    private void WriteAllocs(GoWriter w)
    {
        w.Name("Allocs"u8);
        if (_allocs.Count == 0)
        {
            w.Null();
            return;
        }

        w.BeginArray();
        foreach (var alloc in _allocs)
        {
            w.BeginObject();
            w.Member("ID"u8, alloc.ID);
            w.Member("Group"u8, alloc.TaskGroup);
            w.Member("ClientStatus"u8, alloc.ClientStatus);
            w.Member("NodeID"u8, alloc.NodeID);
            w.Name("DeploymentStatus"u8);
            w.BeginObject();
            w.Member("Canary"u8, alloc.DeploymentStatus?.Canary == true);
            w.Member("Healthy"u8, alloc.DeploymentStatus?.Healthy);
            w.EndObject();
            w.Member("JobVersion"u8, alloc.Job?.Version ?? 0);
            w.Member("FollowupEvalID"u8, alloc.FollowupEvalID);
            w.Member("HasPausedTask"u8, false);
            w.EndObject();
        }

        w.EndArray();
    }

    private void WriteDeployment(GoWriter w)
    {
        w.Name("LatestDeployment"u8);
        if (_latest is null)
        {
            w.Null();
            return;
        }

        var waiting = _latest.IsActive
            ? (_latest.TaskGroups?.Values ?? []).Where(static state => state is { DesiredCanaries: > 0, Promoted: false }).ToList()
            : [];
        w.BeginObject();
        w.Member("ID"u8, _latest.ID);
        w.Member("IsActive"u8, _latest.IsActive);
        w.Member("JobVersion"u8, _latest.JobVersion);
        w.Member("Status"u8, _latest.Status);
        w.Member("StatusDescription"u8, _latest.StatusDescription);
        // Nomad: also true without canaries, and false as soon as the deployment is over.
        w.Member("AllAutoPromote"u8, _latest.IsActive && waiting.TrueForAll(static state => state.AutoPromote));
        w.Member("RequiresPromotion"u8, waiting.Count > 0);
        w.EndObject();
    }
}

/// <summary>The body of a request for the statuses of certain jobs.</summary>
internal sealed class JobStatusesRequest
{
    private static readonly GoObject<JobName> JobForm = new GoObject<JobName>("api.NamespacedID")
        .String("ID", (r, v) => r.ID = v)
        .String("Namespace", (r, v) => r.Namespace = v);

    public static readonly GoObject<JobStatusesRequest> Form = new GoObject<JobStatusesRequest>("api.JobStatusesRequest")
        .Member("Jobs", GoKinds.List(JobForm), r => r.Jobs, (r, v) => r.Jobs = v)
        .Bool("IncludeChildren", (r, v) => r.IncludeChildren = v);

    public List<JobName>? Jobs { get; private set; }

    public bool IncludeChildren { get; private set; }

    /// <summary>Gets the namespace of the jobs, or <c>*</c> if they have several. Nomad: the namespace of the query is ignored.</summary>
    public string Namespace => Jobs!.Select(job => job.Key.Namespace).Distinct().ToList() is [var only] ? only : Permission.AllNamespaces;

    internal sealed class JobName
    {
        public string ID { get; set; } = "";

        public string Namespace { get; set; } = "";

        public JobKey Key => new(Namespace.Length == 0 ? Model.Namespace.BuiltIn.Name : Namespace, ID);
    }
}
