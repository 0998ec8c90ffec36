using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>
/// Marks the jobs whose unfinished batch work a seed has copied from a real cluster. The mark is one of the job's evaluations, which stays
/// as long as the job. As a part of the state, it holds after a restart, a restore and an import, and in the copy of a rehearsal.
/// </summary>
internal static class CopiedWork
{
    /// <param name="alloc">A copied allocation that the same write has placed.</param>
    public static void Mark(WriteTransaction write, Allocation alloc)
    {
        var eval = write.Evals.Find(UuidKey.Of(alloc.EvalID))!;
        write.Evals.Put(eval with { StatusDescription = Evaluation.OfCopiedWork }, write.Index);
    }

    public static bool IsMarked(JobKey job, Snapshot state) =>
        EvalIndexes.CopiedWorkByJob.Group(state.Evals, job).Any(eval => Marks(eval, state.Jobs.Find(job)?.Record));

    /// <summary>Gets whether an evaluation is the mark of a job that exists, so that it must not be removed.</summary>
    public static bool IsMark(Evaluation eval, WriteTransaction write) =>
        eval.StatusDescription == Evaluation.OfCopiedWork && Marks(eval, write.Jobs.Find(new JobKey(eval.Namespace, eval.JobID)));

    // Evaluations outlast a purge, so they can be older than the job that has their ID.
    private static bool Marks(Evaluation eval, Job? job) => eval.CreateIndex >= job?.CreateIndex;
}
