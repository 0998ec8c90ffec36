using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Stores and finds the versions of a job.</summary>
internal static class JobVersions
{
    /// <summary>Stores a version at the last index of the write, and moves the previous one to the history.</summary>
    /// <param name="job">The new version.</param>
    /// <param name="replaced">The previous version.</param>
    /// <param name="submission">
    /// The source text of the new version. Nomad: without one, the version has the text of the previous one.
    /// </param>
    public static void Put(WriteTransaction write, Job job, Job? replaced, JobSubmission? submission = null)
    {
        if (replaced is not null && replaced.Version != job.Version)
        {
            var key = new JobKey(job.Namespace, job.ID);
            var history = write.JobHistories.Find(key)
                ?? new JobHistory { Namespace = job.Namespace, JobID = job.ID, CreateIndex = write.Index };
            write.JobHistories.Put(history.With(replaced, job, write.Index), write.Index);
        }

        write.Jobs.Put(job, write.Index);
        PutSubmission(write, job, submission);
    }

    /// <summary>Changes a stored version at the last index of the write.</summary>
    public static void Replace(WriteTransaction write, Job version)
    {
        var key = new JobKey(version.Namespace, version.ID);
        if (write.Jobs.Find(key)?.Version == version.Version)
        {
            write.Jobs.Put(version, write.Index);
        }
        else if (write.JobHistories.Find(key) is { Versions: { } versions } history)
        {
            write.JobHistories.Put(
                history with
                {
                    Versions = [.. versions.Select(one => one.Version == version.Version ? version : one)],
                    ModifyIndex = write.Index,
                },
                write.Index);
        }
    }

    private static void PutSubmission(WriteTransaction write, Job job, JobSubmission? sent)
    {
        var known = write.JobSubmissions.Find(new JobKey(job.Namespace, job.ID));
        if ((sent ?? known?.Versions?[0]) is not { } submission)
        {
            return;
        }

        var added = submission with
        {
            Namespace = job.Namespace,
            JobID = job.ID,
            Version = job.Version,
            JobModifyIndex = job.JobModifyIndex,
        };
        write.JobSubmissions.Put(
            new JobSubmissions
            {
                Namespace = job.Namespace,
                JobID = job.ID,
                Versions = [added, .. (known?.Versions ?? []).Where(one => one.Version != job.Version).Take(JobSubmissions.MaxCount - 1)],
                CreateIndex = known?.CreateIndex ?? write.Index,
                ModifyIndex = write.Index,
            },
            write.Index);
    }

    /// <summary>Gets the source text of a stored version, or null if it has none.</summary>
    public static JobSubmission? SubmissionOf(WriteTransaction write, Job version) => write.JobSubmissions
        .Find(new JobKey(version.Namespace, version.ID))?.Versions?.FirstOrDefault(one => one.Version == version.Version);

    /// <summary>Gets all versions, the latest one first.</summary>
    public static IEnumerable<Job> Of(WriteTransaction write, Job job) =>
        [job, .. write.JobHistories.Find(new JobKey(job.Namespace, job.ID))?.Versions ?? []];
}
