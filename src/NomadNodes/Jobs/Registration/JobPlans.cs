using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Runs the scheduler for a registration without storing anything.</summary>
/// <param name="clock">The clock of the cluster.</param>
/// <param name="random">Generates the IDs of evaluations and decides between equal nodes.</param>
/// <param name="capabilities">The features of the cluster that jobs can use.</param>
internal sealed class JobPlans(
    StateStore store,
    [ClusterTime] TimeProvider clock,
    SeededRandom random,
    ServerCapabilities capabilities,
    ClusterLifetime lifetime,
    CurrentMode mode)
{
    /// <param name="registration">The registration.</param>
    /// <param name="withDiff">Whether to compare the job with the stored one.</param>
    /// <param name="aborted">Cancelled when the client has closed the connection.</param>
    /// <exception cref="OperationCanceledException">The client has closed the connection.</exception>
    public Outcome<JobPlanResponse> Plan(JobRegistrationRequest registration, bool withDiff = false, CancellationToken aborted = default)
    {
        var write = new WriteTransaction(store.Current, clock);
        write.Begin();
        registration = registration.WithDefaultPool(write);
        if (JobRegistrationRules.Check(write, registration.Job, capabilities) is { } error)
        {
            return error;
        }

        if (!registration.IsAuthorized)
        {
            return AclErrors.PermissionDenied;
        }

        var key = new JobKey(registration.Job.Namespace, registration.Job.ID);
        var known = write.Jobs.Find(key);
        var registered = JobRegistration.Register(write, registration, known, random.NewId().ToString());
        var eval = NewEvaluation.Of(random.NewId().ToString(), write.Jobs.Find(key)!, EvalTrigger.JobRegister, write.Index, write.Now) with
        {
            JobModifyIndex = known is null ? 0 : known.JobModifyIndex + 1,
        };
        var state = write.ToSnapshot();
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        var inputs = SchedulerInputs.Of(state, UuidKey.Of(eval.ID), random, mode.ApiVersion) with
        {
            IsDryRun = true,
            Cancellation = cancellation.Token,
        };
        SchedulingDecision decision;
        try
        {
            decision = Scheduler.Process(eval, state, null, write.Now, inputs, new CandidateCache());
        }
        catch (OperationCanceledException) when (lifetime.Stopping.IsCancellationRequested)
        {
            return JobErrors.Stopping;
        }

        // Nomad: evaluations that are not stored have no SnapshotIndex.
        var created = decision.CreatedEvals
            .Select(one => one with { CreateTime = eval.CreateTime, ModifyTime = eval.ModifyTime, SnapshotIndex = 0 })
            .ToList();
        return new JobPlanResponse(
            decision.Completed, created, known?.JobModifyIndex ?? 0, NextLaunch(registration.Job), registered.Warnings)
        {
            Diff = withDiff ? PlanDiff.Of(known, write.Jobs.Find(key)!, decision.Completed?.PlanAnnotations, inputs.Version) : null,
        };
    }

    // Nomad: also for a parameterized job, which is not launched.
    private Timestamp NextLaunch(Job job) =>
        job is { Stop: false, Periodic.Enabled: true } && CronSchedule.Next(job.Periodic, clock.GetUtcNow()) is { } next
            ? Timestamp.FromDateTimeOffset(next)
            : default;
}

/// <summary>The body of PUT /v1/job/:id/plan.</summary>
internal sealed class JobPlanRequest
{
    public static readonly GoObject<JobPlanRequest> Form = new GoObject<JobPlanRequest>("api.JobPlanRequest")
        .Member("Job", GoKinds.Pointer(JobRequest.Form), r => r.Registration.Job, (r, v) => r.Registration.Job = v)
        .Bool("Diff", (r, v) => r.Diff = v)
        .Bool("PolicyOverride", (r, v) => r.Registration.PolicyOverride = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.Registration.WriteRequest);

    /// <summary>Gets the registration to plan.</summary>
    public JobRegisterRequest Registration { get; } = new();

    /// <summary>Gets whether the response compares the job with the stored one.</summary>
    public bool Diff { get; private set; }
}

/// <summary>The expected result of a registration.</summary>
/// <param name="Evaluation">The evaluation of the job after the scheduler has completed it.</param>
/// <param name="CreatedEvals">Additional evaluations that the scheduler would create.</param>
/// <param name="JobModifyIndex">The JobModifyIndex of the stored job, or 0 for a new job.</param>
/// <param name="NextPeriodicLaunch">The time of the next periodic launch, or zero if the job is not periodic.</param>
/// <param name="Warnings">The warnings, or an empty string.</param>
internal sealed record JobPlanResponse(
    Evaluation? Evaluation, IReadOnlyList<Evaluation> CreatedEvals, ulong JobModifyIndex, Timestamp NextPeriodicLaunch, string Warnings)
    : IWireForm
{
    /// <summary>Gets the differences to the stored job, or null if the request does not include them.</summary>
    public JobDiff? Diff { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Annotations"u8, Evaluation?.PlanAnnotations);
        w.Map("FailedTGAllocs"u8, Evaluation?.FailedTGAllocs);
        w.Member("JobModifyIndex"u8, JobModifyIndex);
        w.List("CreatedEvals"u8, CreatedEvals.Count == 0 ? null : CreatedEvals);
        w.Member("Diff"u8, Diff);
        w.Member("NextPeriodicLaunch"u8, NextPeriodicLaunch);
        w.Member("Warnings"u8, Warnings);
        w.Member("Index"u8, JobModifyIndex);
        w.EndObject();
    }
}
