using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts a group to its canonical form, in which all defaults are filled in.</summary>
internal static class TaskGroupCanonical
{
    private const long DefaultDiskMB = 300;

    /// <param name="sent">The group as the client sent it.</param>
    /// <param name="job">The job, which has defaults for its groups.</param>
    /// <param name="type">The canonical type of the job.</param>
    /// <param name="owning">The names of the job.</param>
    public static TaskGroup Of(TaskGroupRequest sent, JobRequest job, string type, BlockOwner owning)
    {
        var restart = RestartCanonical.OfGroup(type, sent.RestartPolicy);
        var count = sent.Count ?? sent.Scaling?.Min ?? 1;
        var owner = owning with { Group = sent.Name ?? "" };
        return new TaskGroup
        {
            Name = sent.Name ?? "",
            Count = count,
            Update = UpdateCanonical.OfGroup(type, job.Update, sent.Update),
            Migrate = MigrateCanonical.Of(type, job.Migrate, sent.Migrate),
            Constraints = PlacementCanonical.Constraints(sent.Constraints),
            Scaling = ScalingCanonical.OfGroup(sent.Scaling, count, owner),
            RestartPolicy = restart,
            Disconnect = Disconnect(sent.Disconnect),
            Tasks = RequestList.Convert(sent.Tasks, task => TaskCanonical.Of(task, restart, owner)),
            EphemeralDisk = Disk(sent.EphemeralDisk),
            Meta = OpaqueValues.Texts(sent.Meta),
            ReschedulePolicy = RescheduleCanonical.Of(type, job.Reschedule, sent.ReschedulePolicy),
            Affinities = PlacementCanonical.Affinities(sent.Affinities),
            Spreads = PlacementCanonical.Spreads(sent.Spreads),
            Networks = NetworkCanonical.Of(sent.Networks),
            Consul = ConsulCanonical.Of(sent.Consul),
            Services = ServiceCanonical.Of(sent.Services, owner),
            Volumes = VolumeCanonical.Of(sent.Volumes),
            ShutdownDelay = sent.ShutdownDelay,
            MaxRunDuration = sent.MaxRunDuration,
            StopAfterClientDisconnect = sent.StopAfterClientDisconnect,
            MaxClientDisconnect = sent.MaxClientDisconnect,
            PreventRescheduleOnLost = sent.PreventRescheduleOnLost ?? false,
        };
    }

    private static EphemeralDisk Disk(EphemeralDiskRequest? sent) => new()
    {
        Sticky = sent?.Sticky ?? false,
        SizeMB = sent?.SizeMB ?? DefaultDiskMB,
        Migrate = sent?.Migrate ?? false,
    };

    private static DisconnectStrategy? Disconnect(DisconnectStrategyRequest? sent) => sent is null ? null : new()
    {
        LostAfter = sent.LostAfter ?? 0,
        StopOnClientAfter = sent.StopOnClientAfter,
        Replace = sent.Replace ?? true,
        Reconcile = sent.Reconcile ?? "best_score",
    };
}

/// <summary>
/// Converts the migrate strategy of a group. Nomad: only service jobs have one. The members of the group take precedence over those of the
/// job.
/// </summary>
internal static class MigrateCanonical
{
    private static readonly MigrateStrategy Default = new()
    {
        MaxParallel = 1,
        HealthCheck = "checks",
        MinHealthyTime = 10 * GoDuration.Second,
        HealthyDeadline = 5 * GoDuration.Minute,
    };

    /// <summary>If another type of job has a migrate strategy, it is kept, so that the validation can reject it.</summary>
    public static MigrateStrategy? Of(string type, MigrateStrategyRequest? job, MigrateStrategyRequest? group) =>
        type == JobType.Service || job is not null || group is not null ? Over(Over(Default, job), group) : null;

    private static MigrateStrategy Over(MigrateStrategy known, MigrateStrategyRequest? sent) => sent?.Over(known) ?? known;
}

/// <summary>
/// Converts the reschedule policy of a group. Nomad: system jobs have none. The members of the group take precedence over those of the job.
/// </summary>
internal static class RescheduleCanonical
{
    private static readonly ReschedulePolicy Service = new()
    {
        Delay = 30 * GoDuration.Second,
        DelayFunction = "exponential",
        MaxDelay = GoDuration.Hour,
        Unlimited = true,
    };

    private static readonly ReschedulePolicy Batch = new()
    {
        Attempts = 1,
        Interval = 24 * GoDuration.Hour,
        Delay = 5 * GoDuration.Second,
        DelayFunction = "constant",
    };

    /// <summary>If a system job has a reschedule policy, it is kept, so that the validation can reject it.</summary>
    public static ReschedulePolicy? Of(string type, ReschedulePolicyRequest? job, ReschedulePolicyRequest? group) => type switch
    {
        JobType.Service => Over(Over(Service, job), group),
        JobType.Batch => Over(Over(Batch, job), group),
        _ => job is null && group is null ? null : Over(Over(new ReschedulePolicy(), job), group),
    };

    private static ReschedulePolicy Over(ReschedulePolicy known, ReschedulePolicyRequest? sent) => sent?.Over(known) ?? known;
}

/// <summary>Converts restart policies, which apply to restarts on the same node.</summary>
internal static class RestartCanonical
{
    private static readonly RestartPolicy LongRunning = new()
    {
        Attempts = 2,
        Interval = 30 * GoDuration.Minute,
        Delay = 15 * GoDuration.Second,
        Mode = "fail",
    };

    private static readonly RestartPolicy Finishing = LongRunning with { Attempts = 3, Interval = 24 * GoDuration.Hour };

    public static RestartPolicy OfGroup(string type, RestartPolicyRequest? sent) =>
        Over(type is JobType.Service or JobType.System ? LongRunning : Finishing, sent);

    /// <summary>Nomad: the members of the task take precedence over those of the group.</summary>
    public static RestartPolicy OfTask(RestartPolicy group, RestartPolicyRequest? sent) => Over(group, sent);

    private static RestartPolicy Over(RestartPolicy known, RestartPolicyRequest? sent) => sent?.Over(known) ?? known;
}

/// <summary>
/// Converts update strategies. Nomad: only service and system jobs have one. The members of the group take precedence over those of the
/// job.
/// </summary>
internal static class UpdateCanonical
{
    private static readonly UpdateStrategy Default = new()
    {
        Stagger = 30 * GoDuration.Second,
        MaxParallel = 1,
        HealthCheck = "checks",
        MinHealthyTime = 10 * GoDuration.Second,
        HealthyDeadline = 5 * GoDuration.Minute,
        ProgressDeadline = 10 * GoDuration.Minute,
    };

    /// <summary>If another type of job has an update strategy, it is kept, so that the validation can reject it.</summary>
    public static UpdateStrategy? OfGroup(string type, UpdateStrategyRequest? job, UpdateStrategyRequest? group)
    {
        var inherited = Over(Default, job);
        if (group is not null)
        {
            return group.Over(inherited);
        }

        // Nomad: a strategy of the job in which all members are zero gives the group none. A batch job that was read has such a strategy.
        return (HasUpdates(type) || job is not null) && inherited != UpdateStrategy.Empty ? inherited : null;
    }

    /// <summary>
    /// Nomad: only two members of the job's own strategy are stored. If it updates all allocations at once, they are not stored either.
    /// </summary>
    public static UpdateStrategy OfJob(string type, UpdateStrategyRequest? job)
    {
        var whole = Over(Default, job);
        return HasUpdates(type) && whole.MaxParallel > 0
            ? new UpdateStrategy { Stagger = whole.Stagger, MaxParallel = whole.MaxParallel }
            : UpdateStrategy.Empty;
    }

    public static bool HasUpdates(string type) => type is JobType.Service or JobType.System;

    private static UpdateStrategy Over(UpdateStrategy known, UpdateStrategyRequest? sent) => sent?.Over(known) ?? known;
}
