using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>Creates and stores pending evaluations.</summary>
internal static class NewEvaluation
{
    public static Evaluation Of(string id, Job job, string trigger, ulong index, Timestamp now) => new()
    {
        ID = id,
        Namespace = job.Namespace,
        Priority = job.Priority,
        Type = job.Type,
        TriggeredBy = trigger,
        JobID = job.ID,
        Status = EvalStatus.Pending,
        CreateIndex = index,
        ModifyIndex = index,
        CreateTime = now.ToUnixNanoseconds(),
        ModifyTime = now.ToUnixNanoseconds(),
    };

    /// <summary>Stores an evaluation at the last index of the write, and updates the status of its job.</summary>
    /// <param name="eventType">The type of the events for the evaluation and for the job, if its status changes.</param>
    public static void Store(WriteTransaction write, Evaluation eval, string eventType)
    {
        write.Evals.Put(eval, write.Index);
        write.Events.Evaluation(eventType, eval);
        var effects = new JobEffects(write);
        effects.Touch(new JobKey(eval.Namespace, eval.JobID));
        effects.Store(eventType);
    }
}
