using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Runs a copy of a periodic or parameterized job as its child.</summary>
internal static class JobLaunch
{
    /// <summary>Nomad: the child and its evaluation are one write; the child keeps the version of its parent.</summary>
    /// <param name="write">The write.</param>
    /// <param name="parent">The periodic or parameterized job.</param>
    /// <param name="id">The child's ID, which is also its name.</param>
    /// <param name="evalId">The evaluation's ID.</param>
    /// <param name="trigger">One of <see cref="EvalTrigger"/>.</param>
    /// <param name="change">Changes the copy.</param>
    /// <returns>The index of the write, and the ID of the evaluation. That is empty for a child that is periodic itself.</returns>
    public static (ulong Index, string EvalId) Run(
        WriteTransaction write, Job parent, string id, string evalId, string trigger, Func<Job, Job> change)
    {
        var index = write.NextIndex();
        var child = change(parent with
        {
            ID = id,
            Name = id,
            ParentID = parent.ID,
            Stable = false,
            SubmitTime = write.Now.ToUnixNanoseconds(),
            CreateIndex = index,
            ModifyIndex = index,
            JobModifyIndex = index,
            VersionTag = null,
        });
        child = child with { Status = JobStatusRule.OfNew(child) };
        Evaluation? eval = null;
        if (!child.IsLaunchedLater)
        {
            eval = NewEvaluation.Of(evalId, child, trigger, index, write.Now) with { JobModifyIndex = index };
            write.Evals.Put(eval, index);
        }

        write.Jobs.Put(child, index);
        JobSummaries.Put(write, child, index);
        ChildSummaries.Count(write, child, before: "", child.Status);
        JobEvents.Record(write, EventType.JobRegistered, child, eval);
        return (index, eval?.ID ?? "");
    }
}
