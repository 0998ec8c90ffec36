using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>The errors of the endpoints of jobs.</summary>
internal static class JobErrors
{
    public static readonly ApiError NotFound = new(404, "job not found");

    /// <summary>The operators have disabled the registration of jobs.</summary>
    public static readonly ApiError RegistrationDisabled =
        new(403, "Job registration, dispatch, and scale are disabled by the scheduler configuration");

    public static readonly ApiError NoJob = new(400, "Job must be specified");

    /// <summary>This server cannot parse jobs in HCL. A real server does not have this text.</summary>
    public static readonly ApiError NoParser = new(501, "this server does not read jobs written in HCL: send them as JSON");

    public static readonly ApiError NoId = new(400, "Job ID hasn't been provided");

    public static readonly ApiError PathMismatch = new(400, "Job ID does not match name");

    public static readonly ApiError IndexOfNew = new(500, "Enforcing job modify index 0: job already exists");

    public static readonly ApiError NoEvaluatedId = new(400, "Job ID must be specified");

    public static readonly ApiError EvaluatedMismatch = new(400, "JobID not same as job name");

    /// <summary>Nomad: an error without a status code, which becomes 500. The same applies to the next two errors.</summary>
    public static readonly ApiError MissingOnEvaluate = new(500, "job not found");

    public static readonly ApiError PeriodicEvaluated = new(500, "can't evaluate periodic job");

    public static readonly ApiError ParameterizedEvaluated = new(500, "can't evaluate parameterized job");

    public static readonly ApiError NoStableId = new(400, "JobID must be specified");

    public static readonly ApiError OtherId = new(400, "Job ID does not match");

    /// <summary>The server stops while it plans a large job.</summary>
    public static readonly ApiError Stopping = new(503, "The server is stopping.");

    public static readonly ApiError NoPlannedId = new(400, "Job must have a valid ID");

    public static ApiError NoVersion(string ns, string id, ulong version) =>
        new(500, $"job {GoText.Quote(id)} in namespace {GoText.Quote(ns)} at version {version} not found");

    public static ApiError NoPool(string id, string pool) =>
        new(500, $"job {GoText.Quote(id)} is in nonexistent node pool {GoText.Quote(pool)}");

    public static ApiError NotStopped(ApiError reason) => new(500, "UpsertJob failed: " + reason.Text);

    /// <summary>Nomad: an error without a status code, which becomes 500.</summary>
    public static ApiError BadParameter(string reason) => new(500, reason);

    public static readonly ApiError VersionsNotFound = new(404, "job versions not found");

    public static readonly ApiError NoJobsInRequest = new(400, "no jobs in request");

    public static readonly ApiError BadEvalPriority = new(400, "Eval priority must be between 1 and 100 inclusively");

    public static ApiError BadStatusesParameter(string reason) => new(400, reason);

    public static ApiError UnreadableStatusesRequest(string reason) => new(400, "error decoding request: " + reason);

    public static readonly ApiError SystemScaling = new(400, "Task groups with job type system do not support scaling blocks");

    public static ApiError TypeChanged(string from, string to) =>
        new(500, $"cannot update job from type {GoText.Quote(from)} to {GoText.Quote(to)}");

    /// <summary>Returns null if the kind of the job does not change.</summary>
    public static ApiError? KindChanged(string kind, bool was, bool isNow) => (was, isNow) switch
    {
        (true, false) => new(500, $"cannot update {kind} job to being non-{kind}"),
        (false, true) => new(500, $"cannot update non-{kind} job to being {kind}"),
        _ => null,
    };

    /// <param name="errors">The validation errors of the job.</param>
    public static ApiError Invalid(IReadOnlyList<string> errors) => new(500, MultiError.Text(errors));

    public static ApiError Unknown(string id) => new(500, $"Unknown job {GoText.Quote(id)}");

    public static ApiError IndexMissing(ulong wanted) => new(500, $"Enforcing job modify index {wanted}: job does not exist");

    public static ApiError IndexConflict(ulong wanted, ulong actual) =>
        new(500, $"Enforcing job modify index {wanted}: job exists with conflicting job modify index: {actual}");

    public static ApiError NoSummary(string id) => ListErrors.FilterFailed("unable to look up summary for job: " + id);
}
