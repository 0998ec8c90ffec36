using System.Collections.Concurrent;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Shares the objects of job versions. Many allocations contain the same version, and each has a copy after the state was loaded from
/// storage or a document. This type is thread-safe.
/// </summary>
internal sealed class SharedJobs
{
    private readonly ConcurrentDictionary<Version, Job> _jobs = new();

    /// <summary>Returns the shared object for a job version. The stored job should be added first.</summary>
    public Job Add(Job job) => _jobs.GetOrAdd(Version.Of(job), job);

    public Allocation Share(Allocation alloc) =>
        alloc.Job is { } job && Add(job) is var shared && !ReferenceEquals(job, shared) ? alloc with { Job = shared } : alloc;

    // The status and its description can change without a new version, but the ModifyIndex then changes, too.
    private readonly record struct Version(
        string Namespace,
        string ID,
        ulong Number,
        ulong CreateIndex,
        ulong ModifyIndex,
        ulong JobModifyIndex,
        long SubmitTime,
        string Status)
    {
        public static Version Of(Job job) =>
            new(job.Namespace, job.ID, job.Version, job.CreateIndex, job.ModifyIndex, job.JobModifyIndex, job.SubmitTime, job.Status);
    }
}
