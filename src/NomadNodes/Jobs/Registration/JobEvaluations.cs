using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Creates the evaluations for the registration and deregistration of a job.</summary>
internal static class JobEvaluations
{
    /// <summary>Creates an evaluation at the last index of the write. Nomad: for an unchanged job, it has no JobModifyIndex.</summary>
    public static Evaluation OfRegistered(WriteTransaction write, string id, Job job, long priority, bool isChanged) =>
        NewEvaluation.Of(id, job, EvalTrigger.JobRegister, write.Index, write.Now) with
        {
            Priority = priority > 0 ? priority : job.Priority,
            JobModifyIndex = isChanged ? write.Index : 0,
        };

    /// <summary>Nomad: the type is service, whatever the type of the job is.</summary>
    public static Evaluation OfDeregistered(WriteTransaction write, string id, Job job, long priority) =>
        NewEvaluation.Of(id, job, EvalTrigger.JobDeregister, write.Index, write.Now) with
        {
            Type = JobType.Service,
            Priority = priority > 0 ? priority : job.Priority,
            JobModifyIndex = write.Index,
        };
}
