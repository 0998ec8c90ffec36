using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Creates the result of an evaluation.</summary>
internal static class DecisionMaker
{
    private const int ServiceAttempts = 5;

    private const int BatchAttempts = 2;

    internal static SchedulingDecision Make(EvaluationRun run)
    {
        var isRefused = run.Plan.RemoveRejected(run.FindNode) && run.Eval.Status != EvalStatus.Blocked;
        var plan = run.Plan.Build(run.Eval.ID);
        if (plan is { Updated.Count: > 0 })
        {
            plan = plan with { EvalsOfEvicted = EvalsOfEvicted(run, plan) };
        }

        if (isRefused)
        {
            return GiveUp(run, plan);
        }

        // Nomad: only a full node blocks a system or sysbatch job. Each attempt completes its evaluation, and creates another one.
        var isSystem = run.Eval.Type is JobType.System or JobType.Sysbatch;
        if (isSystem ? run.FirstFullNode is null : run.Failures.Count == 0)
        {
            return Succeed(run, plan);
        }

        if (run.Eval.Status == EvalStatus.Blocked && !isSystem)
        {
            return new SchedulingDecision { CreatedEvals = FollowUps(run), Plan = plan, Reblocked = WithClassResults(run, run.Eval) };
        }

        var blocked = Block(run);
        return new SchedulingDecision
        {
            CreatedEvals = [.. FollowUps(run), blocked],
            Plan = plan,
            Completed = Complete(run) with { BlockedEval = isSystem ? "" : blocked.ID, FailedTGAllocs = run.Failures },
        };
    }

    private static List<Evaluation> EvalsOfEvicted(EvaluationRun run, Plan plan) =>
    [
        .. plan.Updated
            .Where(update => update.Reason == UpdateReason.Evicted)
            .Select(update => update.Allocation)
            .DistinctBy(alloc => (alloc.Namespace, alloc.JobID))
            .Select(alloc => run.State.FindJob(alloc.Namespace, alloc.JobID) ?? alloc.Job!)
            .Select(job => NewEvaluation.Of(run.Inputs.NewIdText(), job, EvalTrigger.Preemption, index: 0, run.Now)),
    ];

    private static SchedulingDecision Succeed(EvaluationRun run, Plan? plan) => new()
    {
        CreatedEvals = FollowUps(run),
        Plan = plan,
        Completed = Complete(run) with { FailedTGAllocs = run.Failures.Count > 0 ? run.Failures : null },
        CanceledEvals =
        [
            .. from blocked in run.State.EvalsOfJob(run.Eval.Namespace, run.Eval.JobID)
               where blocked.Status == EvalStatus.Blocked && blocked.ID != run.Eval.ID
               select blocked with { Status = EvalStatus.Canceled, StatusDescription = Descriptions.EvalSuccessful(run.Eval.ID) },
        ],
    };

    /// <summary>
    /// Nomad: a rejected plan is created again several times. Then the evaluation fails, and another one waits for a change.
    /// </summary>
    private static SchedulingDecision GiveUp(EvaluationRun run, Plan? plan)
    {
        var attempts = run.Eval.Type == JobType.Batch ? BatchAttempts : ServiceAttempts;
        List<Evaluation> created = [.. FollowUps(run)];
        if (run.Failures.Count > 0)
        {
            created.Add(Block(run));
        }

        var last = FollowUps(run);
        for (var attempt = 1; attempt < attempts && last.Count > 0; attempt++)
        {
            last = run.FollowUps!.Repeat();
            created.AddRange(last);
        }

        var blocked = Block(run) with { TriggeredBy = EvalTrigger.MaxPlanAttempts, StatusDescription = Descriptions.EvalConflicts };
        created.Add(blocked);
        return new SchedulingDecision
        {
            CreatedEvals = created,
            Plan = plan,
            Completed = Complete(run) with
            {
                Status = EvalStatus.Failed,
                StatusDescription = Descriptions.EvalAttempts(attempts),
                NextEval = last is [.., var next] ? next.ID : run.Eval.NextEval,
                BlockedEval = blocked.ID,
                FailedTGAllocs = run.Failures.Count > 0 ? run.Failures : null,
            },
        };
    }

    private static IReadOnlyList<Evaluation> FollowUps(EvaluationRun run) => run.FollowUps?.Created ?? [];

    private static Evaluation Complete(EvaluationRun run) => run.Eval with
    {
        Status = EvalStatus.Complete,
        StatusDescription = "",
        FailedTGAllocs = null,
        // Nomad: the evaluation contains the ID of the job's latest deployment, even if it has ended.
        DeploymentID = run.Deployment?.ID ?? run.LatestDeployment?.ID ?? run.Eval.DeploymentID,
        NextEval = FollowUps(run) is [.., var last] ? last.ID : run.Eval.NextEval,
        PlanAnnotations = new PlanAnnotations
        {
            DesiredTGUpdates = run.Changes.ToDictionary(entry => entry.Key, entry => entry.Value.ToUpdates()),
            PreemptedAllocs = run.Changes.Values.SelectMany(changes => changes.Preempted).Select(StubOf).ToList() is [_, ..] stubs
                ? new AnyValue(stubs)
                : null,
        },
        QueuedAllocations = run.Job is null ? null : run.Queued,
        SnapshotIndex = run.State.Index,
    };

    private static object? StubOf(Allocation alloc)
    {
        var reader = new Utf8JsonReader(WireBytes.Of(alloc, static (w, alloc) => AllocListStub.Write(w, alloc, AllocListFields.Default)));
        reader.Read();
        return AnyValueConverter.ReadValue(ref reader);
    }

    private static Evaluation Block(EvaluationRun run) => WithClassResults(run, new Evaluation
    {
        ID = run.Inputs.NewIdText(),
        Namespace = run.Eval.Namespace,
        Priority = run.Eval.Priority,
        Type = run.Eval.Type,
        TriggeredBy = EvalTrigger.QueuedAllocs,
        JobID = run.Eval.JobID,
        JobModifyIndex = run.Eval.JobModifyIndex,
        NodeID = run.FirstFullNode ?? "",
        Status = EvalStatus.Blocked,
        StatusDescription = Descriptions.EvalBlocked,
        PreviousEval = run.Eval.ID,
    });

    private static Evaluation WithClassResults(EvaluationRun run, Evaluation blocked) => blocked with
    {
        FailedTGAllocs = run.Failures,
        ClassEligibility = run.Context.Feasibility.Classes(),
        EscapedComputedClass = run.Context.Feasibility.Escapes,
        SnapshotIndex = run.State.Index,
    };
}
