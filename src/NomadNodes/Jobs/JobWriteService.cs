using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Registers, validates and stops jobs.</summary>
/// <param name="newId">Generates the IDs of evaluations.</param>
/// <param name="capabilities">The features of the cluster that jobs can use.</param>
internal sealed class JobWriteService(StateStore store, Func<Guid> newId, ServerCapabilities capabilities)
{
    /// <summary>Gets the priority of a job without one.</summary>
    public long DefaultPriority => capabilities.Limits.DefaultPriority;

    /// <summary>Gets whether a real server of this edition would also run the job in another region.</summary>
    public bool IsForOtherRegions(Job job) =>
        job.Multiregion?.List("Regions")?.Any(region => !Equals(new AnyValue(region).Member("Name"), job.Region)) == true
        && capabilities.IsEnterprise();

    public Task<Outcome<JobRegisterResponse>> RegisterAsync(JobRegistrationRequest sent) =>
        store.WriteAsync<Outcome<JobRegisterResponse>>(write =>
        {
            var registration = sent.WithDefaultPool(write);
            if (JobRegistrationRules.Check(write, registration.Job, capabilities) is { } error)
            {
                return error;
            }

            if (RegistrationGate.Check(write, registration.IsOfManagement) is { } closed)
            {
                return closed;
            }

            if (!registration.IsAuthorized)
            {
                return AclErrors.PermissionDenied;
            }

            var known = write.Jobs.Find(new JobKey(registration.Job.Namespace, registration.Job.ID));
            if ((JobRegistrationRules.CheckIndex(registration.EnforcedIndex, known)
                ?? JobRegistrationRules.CheckKind(registration.Job, known)) is { } conflict)
            {
                return conflict;
            }

            write.EnterpriseFeature = EnterpriseFields.AreIn(registration.Job)
                ? "a job with multiregion, schedule, a NUMA affinity, a Vault namespace or another Consul cluster"
                : null;
            return JobRegistration.Register(write, registration.LimitSubmission(capabilities.Limits.MaxSourceBytes), known, NewId());
        });

    /// <summary>
    /// Returns the validation errors and the warnings that a registration would have. The validation runs on the writer's state and changes
    /// nothing.
    /// </summary>
    public Task<(IReadOnlyList<string> Errors, string Warnings)> ValidateAsync(JobRegistrationRequest registration) =>
        store.WriteAsync<(IReadOnlyList<string>, string)>(write =>
        {
            var job = registration.WithDefaultPool(write).Job;
            return (JobRegistrationRules.Validate(write, job, capabilities), JobWarnings.Of(write, job, registration.NomadVersion));
        });

    /// <summary>Stops or purges a job. Nomad: if the job does not exist, the request succeeds and nothing is written.</summary>
    /// <param name="ns">The namespace of the job.</param>
    /// <param name="id">The ID of the job.</param>
    /// <param name="purge">Whether to remove the job and its allocations.</param>
    /// <param name="evalPriority">The priority of the evaluation. 0 means the priority of the job.</param>
    /// <param name="noShutdownDelay">Whether the tasks are stopped without their shutdown delay.</param>
    public Task<Outcome<JobDeregisterResponse>> DeregisterAsync(
        string ns, string id, bool purge, long evalPriority = 0, bool noShutdownDelay = false) =>
        store.WriteAsync<Outcome<JobDeregisterResponse>>(write =>
        {
            if (write.Jobs.Find(new JobKey(ns, id)) is not { } job)
            {
                return JobDeregisterResponse.Nothing;
            }

            return !purge && JobRegistrationRules.CheckPool(write, job) is { } missing
                ? JobErrors.NotStopped(missing)
                : JobDeregistration.Deregister(write, job, purge, NewId(), evalPriority, noShutdownDelay);
        });

    private string NewId() => newId().ToString();
}
