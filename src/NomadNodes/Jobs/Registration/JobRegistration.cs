using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>
/// Stores a valid job. Nomad: the job and its evaluation are one write. An unchanged job is evaluated but not written. Periodic and
/// parameterized jobs are not evaluated.
/// </summary>
internal static class JobRegistration
{
    /// <param name="registration">The registration.</param>
    /// <param name="known">The stored job, or null.</param>
    /// <param name="evalId">The ID of the evaluation.</param>
    public static JobRegisterResponse Register(WriteTransaction write, JobRegistrationRequest registration, Job? known, string evalId)
    {
        var sent = registration.PreserveCounts && known is not null ? JobChange.WithKnownCounts(registration.Job, known) : registration.Job;
        if (registration.PreserveResources && known is not null)
        {
            sent = JobChange.WithKnownResources(sent, known);
        }

        sent = ScalingPolicies.Complete(write, sent);
        var warnings = JobWarnings.Of(write, sent, registration.NomadVersion, registration.SubmissionWarning);
        return known is not null && JobChange.IsNone(known, sent)
            ? Evaluate(write, known, registration.EvalPriority, evalId, warnings)
            : Store(write, sent, known, registration, evalId, warnings);
    }

    /// <summary>
    /// Stores a new job at the last index of the write, without an evaluation. It is for jobs whose allocations are already placed.
    /// </summary>
    public static void StoreUnevaluated(WriteTransaction write, Job sent)
    {
        var job = sent with
        {
            SubmitTime = write.Now.ToUnixNanoseconds(),
            CreateIndex = write.Index,
            ModifyIndex = write.Index,
            JobModifyIndex = write.Index,
            Status = JobStatusRule.OfNew(sent),
        };
        job = ScalingPolicies.Put(write, job);
        write.Jobs.Put(job, write.Index);
        JobSummaries.Put(write, job, write.Index);
        ChildSummaries.Count(write, job, before: "", job.Status);
        JobEvents.Record(write, EventType.JobRegistered, job, eval: null);
    }

    private static JobRegisterResponse Evaluate(WriteTransaction write, Job known, long priority, string evalId, string warnings)
    {
        if (known.IsLaunchedLater)
        {
            return new JobRegisterResponse("", 0, known.ModifyIndex, warnings, known.ModifyIndex);
        }

        var index = write.NextIndex();
        var eval = JobEvaluations.OfRegistered(write, evalId, known, priority, isChanged: false);
        write.Evals.Put(eval, index);
        write.Events.Evaluation(EventType.EvaluationUpdated, eval);
        StoreStatus(write, known);
        return new JobRegisterResponse(eval.ID, index, known.ModifyIndex, warnings, index);
    }

    /// <summary>Nomad: a dead job becomes pending again.</summary>
    private static void StoreStatus(WriteTransaction write, Job known)
    {
        var effects = new JobEffects(write);
        effects.Touch(new JobKey(known.Namespace, known.ID));
        effects.Store(EventType.EvaluationUpdated);
    }

    /// <summary>Stores the next version of a job at the last index of the write, and returns it.</summary>
    /// <param name="sent">The canonical job.</param>
    /// <param name="known">The stored version, or null for a new job.</param>
    /// <param name="submission">The source text of the job.</param>
    /// <param name="version">Nomad: the number of the version, if it is higher than the next one.</param>
    public static Job PutVersion(WriteTransaction write, Job sent, Job? known, JobSubmission? submission = null, ulong version = 0)
    {
        var job = ScalingPolicies.Put(write, sent with
        {
            Version = known is null ? 0 : Math.Max(known.Version + 1, version),
            SubmitTime = write.Now.ToUnixNanoseconds(),
            CreateIndex = known?.CreateIndex ?? write.Index,
            ModifyIndex = write.Index,
            JobModifyIndex = write.Index,
            Status = JobStatusRule.Of(write, sent),
        });
        JobVersions.Put(write, job, known, submission);
        JobSummaries.Put(write, job, write.Index);
        return job;
    }

    private static JobRegisterResponse Store(
        WriteTransaction write, Job sent, Job? known, JobRegistrationRequest registration, string evalId, string warnings)
    {
        var index = write.NextIndex();
        var eval = sent.IsLaunchedLater
            ? null
            : JobEvaluations.OfRegistered(write, evalId, sent, registration.EvalPriority, isChanged: true);
        if (eval is not null)
        {
            write.Evals.Put(eval, index);
        }

        var job = PutVersion(write, sent, known, registration.Submission, registration.Version);
        JobEvents.Record(write, EventType.JobRegistered, job, eval);
        return new JobRegisterResponse(eval?.ID ?? "", eval is null ? 0 : index, index, warnings, index);
    }
}

/// <summary>The response to a registration.</summary>
/// <param name="EvalID">The ID of the evaluation. It is empty for periodic and parameterized jobs.</param>
/// <param name="EvalCreateIndex">The index of the evaluation, or 0 if there is none.</param>
/// <param name="JobModifyIndex">Nomad: for an unchanged job, this is the ModifyIndex.</param>
/// <param name="Warnings">The warnings, or an empty string.</param>
/// <param name="Index">The index of the write, or 0 if nothing was written.</param>
internal sealed record JobRegisterResponse(string EvalID, ulong EvalCreateIndex, ulong JobModifyIndex, string Warnings, ulong Index)
    : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("EvalID"u8, EvalID);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("JobModifyIndex"u8, JobModifyIndex);
        w.Member("Warnings"u8, Warnings);
        w.Member("Index"u8, Index);
        ReplyMeta.Write(w);
        w.EndObject();
    }
}
