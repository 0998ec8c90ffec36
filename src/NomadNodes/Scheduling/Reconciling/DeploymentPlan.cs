using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The deployment of a job version. It finds or creates the deployment, cancels an older one and counts the new allocations.
/// </summary>
internal sealed class DeploymentPlan
{
    private readonly EvaluationRun _run;
    private readonly Dictionary<string, DeploymentState> _groups = [];
    private readonly Deployment? _existing;
    private readonly bool _isOver;
    private bool _isNew;
    private bool _isCounted;

    internal DeploymentPlan(EvaluationRun run)
    {
        _run = run;
        if (run.State.LatestDeployment(run.Eval.Namespace, run.Eval.JobID) is not { } latest)
        {
            return;
        }

        run.LatestDeployment = latest;
        var matches = run is { IsStopped: false, Job: { } job }
            && latest.JobVersion == job.Version
            && latest.JobCreateIndex == job.CreateIndex;
        _isOver = matches && latest.Status is DeploymentStatus.Successful or DeploymentStatus.Cancelled;
        if (matches && !_isOver)
        {
            _existing = latest;
        }
        else if (!matches && latest.IsActive)
        {
            Cancel(latest);
        }

        if (_existing is { IsActive: true })
        {
            run.Deployment = _existing;
        }
    }

    /// <summary>Gets whether the deployment has failed or is paused, so that no new allocations of the version are placed.</summary>
    internal bool IsHalted => _existing?.Status is DeploymentStatus.Failed or DeploymentStatus.Paused;

    internal bool HasFailed => _existing?.Status == DeploymentStatus.Failed;

    /// <summary>Gets the state of a group, or null if the deployment does not contain it.</summary>
    internal DeploymentState? StateOf(string group) => _groups.GetValueOrDefault(group) ?? _existing?.TaskGroups?.GetValueOrDefault(group);

    /// <summary>Gets whether the group has a deployment with canaries that are not promoted.</summary>
    internal bool AwaitsPromotion(string group) => StateOf(group) is { DesiredCanaries: > 0, Promoted: false };

    internal string? CurrentId => _existing?.ID;

    /// <summary>Nomad: batch jobs and groups that update all allocations at once have no deployment.</summary>
    internal static bool HasRollingUpdate(Job job, TaskGroup group) =>
        job.Type is JobType.Service or JobType.System && group.Update is { MaxParallel: > 0 };

    /// <summary>Adds a group with changes to the deployment.</summary>
    /// <remarks>
    /// <paramref name="total"/>: the number of allocations with the new version. Nomad: a system job has a deployment for each version,
    /// even if no node matches. <paramref name="canaries"/>: the number of allocations that are placed before the promotion.
    /// </remarks>
    internal void AddGroup(TaskGroup group, long total, long canaries)
    {
        if (_existing is not null || group.Update is not { } update || (IsOfSystemJob ? _isOver : total == 0))
        {
            return;
        }

        _isNew = true;
        _groups[group.Name] = new DeploymentState
        {
            AutoRevert = update.AutoRevert,
            AutoPromote = update.AutoPromote,
            ProgressDeadline = update.ProgressDeadline,
            DesiredCanaries = canaries,
            DesiredTotal = total,
        };
    }

    /// <summary>Creates the deployment if a group needs it. This must happen before allocations are placed.</summary>
    internal void Begin()
    {
        if (!_isNew || _run.Job is not { } job)
        {
            return;
        }

        _run.Deployment = new Deployment
        {
            ID = _run.Inputs.NewIdText(),
            Namespace = job.Namespace,
            JobID = job.ID,
            JobVersion = job.Version,
            JobModifyIndex = job.ModifyIndex,
            JobSpecModifyIndex = job.JobModifyIndex,
            JobCreateIndex = job.CreateIndex,
            Status = DeploymentStatus.Running,
            StatusDescription = Description(),
            EvalPriority = _run.Eval.Priority,
        };
    }

    /// <summary>Counts an allocation that belongs to the deployment.</summary>
    internal void Count(Allocation alloc)
    {
        if (alloc.DeploymentID.Length == 0 || alloc.DeploymentID != _run.Deployment?.ID || StateOf(alloc.TaskGroup) is not { } state)
        {
            return;
        }

        _isCounted = true;
        var isCanary = alloc.DeploymentStatus?.Canary == true;
        _groups[alloc.TaskGroup] = state with
        {
            PlacedAllocs = state.PlacedAllocs + 1,
            // Nomad: the progress deadline starts with the first allocation.
            RequireProgressBy = state is { PlacedAllocs: 0, ProgressDeadline: > 0 }
                ? _run.Now.AddNanoseconds(state.ProgressDeadline)
                : state.RequireProgressBy,
            PlacedCanaries = isCanary ? [.. state.PlacedCanaries ?? [], alloc.ID] : state.PlacedCanaries,
        };
    }

    /// <summary>Completes the deployment data after all allocations were placed.</summary>
    /// <remarks>
    /// <paramref name="isSettled"/>: whether the plan changes none of the groups. <paramref name="totals"/>: for a system job, the number
    /// of allocations that each group should have.
    /// </remarks>
    internal void Finish(bool isSettled, IReadOnlyDictionary<string, long>? totals = null)
    {
        if (isSettled
            && _existing is { Status: DeploymentStatus.Running, TaskGroups: { Count: > 0 } states }
            && states.All(state => IsHealthy(state.Value, totals?.GetValueOrDefault(state.Key))))
        {
            _run.Plan.UpdatedDeployments
                .Add(_existing with { Status = DeploymentStatus.Successful, StatusDescription = DeploymentStatus.SuccessfulDescription });
            return;
        }

        if (_run.Deployment is not { } deployment || !(_isNew || _isCounted))
        {
            return;
        }

        var groups = new SortedList<string, DeploymentState>(StringComparer.Ordinal);
        foreach (var (name, state) in deployment.TaskGroups ?? new Dictionary<string, DeploymentState>())
        {
            groups[name] = state;
        }

        foreach (var (name, state) in _groups)
        {
            groups[name] = state;
        }

        _run.Deployment = deployment with { TaskGroups = groups };
        if (_isNew && groups.Values.All(static state => state.DesiredTotal == 0))
        {
            _run.Deployment = _run.Deployment with
            {
                Status = DeploymentStatus.Successful,
                StatusDescription = DeploymentStatus.SuccessfulDescription,
            };
        }

        if (_isNew)
        {
            _run.Plan.CreatedDeployment = _run.Deployment;
        }
        else
        {
            _run.Plan.UpdatedDeployments.Add(_run.Deployment);
        }
    }

    private bool IsOfSystemJob => _run.Job?.Type == JobType.System;

    private static bool IsHealthy(DeploymentState state, long? total) =>
        state.HealthyAllocs >= Math.Max(total ?? state.DesiredTotal, state.DesiredCanaries)
        && state is not { DesiredCanaries: > 0, Promoted: false };

    private void Cancel(Deployment deployment) => _run.Plan.UpdatedDeployments.Add(deployment with
    {
        Status = DeploymentStatus.Cancelled,
        StatusDescription = _run.IsStopped ? DeploymentStatus.StoppedJobDescription : DeploymentStatus.NewerJobDescription,
    });

    private string Description()
    {
        var withCanaries = _groups.Values.Where(state => state.DesiredCanaries > 0).ToList();
        if (withCanaries.Count == 0 || IsOfSystemJob)
        {
            return DeploymentStatus.RunningDescription;
        }

        return withCanaries.TrueForAll(state => state.AutoPromote)
            ? Descriptions.DeploymentPromotesItself
            : Descriptions.DeploymentNeedsPromotion;
    }
}
