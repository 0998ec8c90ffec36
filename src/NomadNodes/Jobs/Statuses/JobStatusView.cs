using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>One job of the list of statuses.</summary>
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

        var isRunning = _latest.Status == DeploymentStatus.Running;
        var withCanaries = (_latest.TaskGroups?.Values ?? []).Where(static state => state.DesiredCanaries > 0).ToList();
        w.BeginObject();
        w.Member("ID"u8, _latest.ID);
        w.Member("IsActive"u8, _latest.IsActive);
        w.Member("JobVersion"u8, _latest.JobVersion);
        w.Member("Status"u8, _latest.Status);
        w.Member("StatusDescription"u8, _latest.StatusDescription);
        // Nomad: also true without canaries, and false while the deployment is paused or over.
        w.Member("AllAutoPromote"u8, isRunning && withCanaries.TrueForAll(static state => state.AutoPromote));
        w.Member("RequiresPromotion"u8, isRunning && withCanaries.Exists(static state => state.AwaitsPromotion));
        w.EndObject();
    }
}
