using System.Text;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>A request to register a job.</summary>
/// <param name="Job">The canonical job. Members that the server sets are empty.</param>
/// <param name="EnforcedIndex">
/// The JobModifyIndex that the stored job must have. 0 means that the job must not exist, and null that the index is not checked.
/// </param>
/// <param name="PreserveCounts">Whether existing groups keep their counts.</param>
/// <param name="EvalPriority">The priority of the evaluation. 0 means the priority of the job.</param>
internal sealed record JobRegistrationRequest(Job Job, ulong? EnforcedIndex = null, bool PreserveCounts = false, long EvalPriority = 0)
{
    /// <summary>
    /// Gets whether the caller has a management token. Nomad: if ACLs are disabled, every caller counts as one with a management token.
    /// </summary>
    public bool IsOfManagement { get; init; }

    /// <summary>Gets whether existing tasks keep their resources.</summary>
    public bool PreserveResources { get; init; }

    /// <summary>Gets the source text of the job, or null if the client did not send it.</summary>
    public JobSubmission? Submission { get; init; }

    /// <summary>Gets the warning if the source text was discarded, or null.</summary>
    public string? SubmissionWarning { get; private init; }

    /// <summary>Gets the number of the new version. Nomad: it counts only if it is higher than the next one.</summary>
    public ulong Version { get; init; }

    /// <summary>Gets whether the caller may register the job. Nomad: validation errors take precedence over a missing permission.</summary>
    public bool IsAuthorized { get; init; } = true;

    /// <summary>Gets the version of Nomad whose warnings the response has.</summary>
    public ApiVersion NomadVersion { get; private init; } = ApiVersion.Default;

    /// <summary>Gets whether the client left the node pool to the namespace.</summary>
    private bool LacksNodePool { get; init; }

    /// <summary>Creates the request from a body.</summary>
    /// <param name="body">The body, which must contain a job.</param>
    /// <param name="region">The region of the job.</param>
    /// <param name="ns">The namespace of the job.</param>
    /// <param name="defaultPriority">The priority of a job without one. Nomad: 0 counts as missing.</param>
    /// <param name="version">The version of the cluster.</param>
    public static JobRegistrationRequest Of(JobRegisterRequest body, string region, string ns, long defaultPriority, ApiVersion version) =>
        new(
            JobAdmission.Admit(
                WithClusterDefaults(JobCanonical.Of(body.Job!, region, ns), body.Job!, defaultPriority, version), version),
            body.EnforceIndex ? body.JobModifyIndex : null,
            body.PreserveCounts,
            body.EvalPriority)
        {
            PreserveResources = body.PreserveResources,
            Submission = body.Submission?.ToRecord(),
            Version = body.Job!.Version,
            NomadVersion = version,
            LacksNodePool = string.IsNullOrEmpty(body.Job.NodePool),
        };

    /// <summary>Gives a job without a node pool the default of its namespace.</summary>
    public JobRegistrationRequest WithDefaultPool(WriteTransaction write) =>
        LacksNodePool && write.Namespaces.Find(new TextKey(Job.Namespace))?.NodePoolConfiguration is { } pools
            ? this with { Job = Job with { NodePool = pools.Default } }
            : this;

    /// <summary>Discards a source text that is too large. Nomad: the variables count, including the names of flags.</summary>
    public JobRegistrationRequest LimitSubmission(ulong maxBytes)
    {
        if (Submission is not { } sent)
        {
            return this;
        }

        string[] texts = [sent.Source, sent.Variables, .. sent.VariableFlags?.Keys ?? [], .. sent.VariableFlags?.Values ?? []];
        var bytes = (ulong)texts.Sum(text => (long)Encoding.UTF8.GetByteCount(text));
        return bytes <= maxBytes ? this : this with { Submission = null, SubmissionWarning = JobWarnings.OfLargeSource(bytes, maxBytes) };
    }

    // Nomad: without deployments, a system job has no default for its update block, and all its allocations are updated at once.
    private static Job WithClusterDefaults(Job job, JobRequest sent, long defaultPriority, ApiVersion version) => job with
    {
        Priority = sent.Priority is null or 0 ? defaultPriority : job.Priority,
        Update = sent is { Type: JobType.System, Update: null } && version.Has(VersionRules.SystemJobsHaveNoDeployments)
            ? UpdateStrategy.Empty
            : job.Update,
    };
}
