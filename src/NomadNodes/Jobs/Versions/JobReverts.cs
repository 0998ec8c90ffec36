using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Registers an older version of a job again, as its newest one.</summary>
internal sealed class JobReverts(StateStore store, Func<Guid> newId)
{
    public Task<Outcome<JobRegisterResponse>> RevertAsync(JobKey key, JobRevertRequest request, Caller caller) =>
        store.WriteAsync<Outcome<JobRegisterResponse>>(write =>
        {
            if (write.Jobs.Find(key) is not { } job)
            {
                return VersionErrors.NoJob(key.ID);
            }

            if (request.EnforcePriorVersion is { } enforced && enforced != job.Version)
            {
                return VersionErrors.OtherPriorVersion(job.Version, enforced);
            }

            if (request.JobVersion == job.Version)
            {
                return VersionErrors.IsCurrent;
            }

            if (JobVersions.Of(write, job).FirstOrDefault(version => version.Version == request.JobVersion) is not { } older)
            {
                return JobErrors.NoVersion(key.Namespace, key.ID, request.JobVersion);
            }

            // The job's blocks are not validated, because the version can come from a seed or from an earlier release.
            var errors = JobRegistrationRules.ValidatePlace(write, older);
            errors.AddIf(older.Dispatched, JobValidation.OnlyDispatched);
            if (errors.Count > 0)
            {
                return JobErrors.Invalid(errors);
            }

            if (RegistrationGate.Check(write, caller.IsManagement) is { } closed)
            {
                return closed;
            }

            if (!caller.Permissions.AllowVolumesOf(older))
            {
                return AclErrors.PermissionDenied;
            }

            var registration = new JobRegistrationRequest(older with { Stable = false, VersionTag = null })
            {
                Submission = JobVersions.SubmissionOf(write, older),
            };
            return JobRegistration.Register(write, registration, job, newId().ToString());
        });
}

/// <summary>The body of PUT /v1/job/:id/revert.</summary>
internal sealed class JobRevertRequest
{
    public static readonly GoObject<JobRevertRequest> Form = new GoObject<JobRevertRequest>("structs.JobRevertRequest")
        .String("JobID", (r, v) => r.JobID = v)
        .Uint("JobVersion", (r, v) => r.JobVersion = v)
        .OptionalUint("EnforcePriorVersion", (r, v) => r.EnforcePriorVersion = v)
        .Ignored("ConsulToken", GoKinds.String)
        .Ignored("VaultToken", GoKinds.String)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest);

    public string JobID { get; private set; } = "";

    /// <summary>Gets the version to restore.</summary>
    public ulong JobVersion { get; private set; }

    /// <summary>Gets the version that the stored job must have, or null for any.</summary>
    public ulong? EnforcePriorVersion { get; private set; }

    public JobWriteRequest WriteRequest { get; } = new();
}
