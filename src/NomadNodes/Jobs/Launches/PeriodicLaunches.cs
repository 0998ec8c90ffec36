using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Launches periodic jobs. Each launch creates a copy of the job as its child.</summary>
internal sealed class PeriodicLaunches(StateStore store, Func<Guid> newId)
{
    /// <summary>Gets whether the job launches children automatically. Nomad: a parameterized one leaves that to its children.</summary>
    public static bool IsActive(Job job) => job is { Stop: false, Periodic.Enabled: true, IsParameterized: false };

    /// <summary>
    /// Launches the job if it is still active. Nomad: with prohibit_overlap, the launch is skipped if a child is not dead. Returns the
    /// index, or 0 if nothing was written.
    /// </summary>
    /// <param name="key">The key of the periodic job.</param>
    /// <param name="due">The time of the launch, which is part of the child's name.</param>
    public Task<ulong> LaunchAsync(JobKey key, DateTimeOffset due) => store.WriteAsync(write =>
    {
        if (write.Jobs.Find(key) is not { } job || !IsActive(job) || (job.Periodic!.ProhibitOverlap && HasLiveChild(write, job)))
        {
            return 0ul;
        }

        var id = IdOf(job, due.ToUnixTimeSeconds());
        return write.Jobs.Find(new JobKey(job.Namespace, id)) is null ? Launch(write, job, id).Index : 0ul;
    });

    /// <summary>Launches the job now. Nomad: prohibit_overlap is ignored.</summary>
    public Task<Outcome<PeriodicForceResponse>> ForceAsync(JobKey key) => store.WriteAsync<Outcome<PeriodicForceResponse>>(write =>
    {
        if (write.Jobs.Find(key) is not { } job)
        {
            return JobErrors.MissingOnEvaluate;
        }

        if (!IsActive(job))
        {
            return job.Periodic is null ? PeriodicErrors.NotPeriodic : PeriodicErrors.NotActive(job.ID, job.Namespace);
        }

        // With a manual clock, two launches can have the same time, but children need different names.
        var seconds = write.Now.UnixSeconds;
        while (write.Jobs.Find(new JobKey(job.Namespace, IdOf(job, seconds))) is not null)
        {
            seconds++;
        }

        var (index, evalId) = Launch(write, job, IdOf(job, seconds));
        return new PeriodicForceResponse(evalId, index);
    });

    private static string IdOf(Job parent, long seconds) => string.Create(CultureInfo.InvariantCulture, $"{parent.ID}/periodic-{seconds}");

    private (ulong Index, string EvalId) Launch(WriteTransaction write, Job parent, string id) =>
        JobLaunch.Run(write, parent, id, newId().ToString(), EvalTrigger.PeriodicJob, static child => child with { Periodic = null });

    private static bool HasLiveChild(WriteTransaction write, Job parent)
    {
        var rows = write.Jobs.Rows();
        foreach (var job in rows.Records())
        {
            if (job.ParentID == parent.ID && job.Namespace == parent.Namespace && job.Status != JobStatus.Dead)
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>The response to a forced launch.</summary>
/// <param name="EvalID">The ID of the child's evaluation.</param>
/// <param name="Index">The index of the write.</param>
internal sealed record PeriodicForceResponse(string EvalID, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("EvalID"u8, EvalID);
        w.Member("EvalCreateIndex"u8, Index);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}

/// <summary>The errors of forced launches.</summary>
internal static class PeriodicErrors
{
    public static readonly ApiError NotPeriodic = new(500, "can't force launch non-periodic job");

    public static ApiError NotActive(string id, string ns) =>
        new(500, $"force launch for job {GoText.Quote(id)} failed: can't force run non-tracked job {GoText.Quote(id)} ({ns})");
}
