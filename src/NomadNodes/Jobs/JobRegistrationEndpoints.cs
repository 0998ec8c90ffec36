using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that register, validate, plan and stop jobs. See https://developer.hashicorp.com/nomad/api-docs/jobs.</summary>
internal static class JobRegistrationEndpoints
{
    private const string SeveralRegions = "jobs in several regions";
    private const long HighestEvalPriority = 100;

    private const NamespaceCapability Purging = NamespaceCapability.SubmitJob | NamespaceCapability.PurgeJob;

    // Nomad: a caller who can purge a job can also stop it.
    private const NamespaceCapability Stopping = Purging | NamespaceCapability.DeregisterJob;

    public static void MapJobRegistration(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Jobs");
        group.MapMethods(
                "/jobs",
                PutOrPost,
                (WriteRequest request, JobWriteService jobs, RegionRule region, RequestCounters counters) =>
                    RegisterAsync(request, "", jobs, region, counters))
            .Describe(() => JobRegistrationDocs.Register);
        group.MapMethods(
                "/job/{id}",
                PutOrPost,
                (string id, WriteRequest request, JobWriteService jobs, RegionRule region, RequestCounters counters) =>
                    RegisterAsync(request, id, jobs, region, counters))
            .Describe(() => JobRegistrationDocs.RegisterNamed);
        group.MapDelete("/job/{id}", DeregisterAsync).Describe(() => JobRegistrationDocs.Deregister);
        group.MapMethods("/job/{id}/plan", PutOrPost, PlanAsync).Describe(() => JobRegistrationDocs.Plan);
        group.MapMethods("/validate/job", PutOrPost, ValidateAsync).Describe(() => JobRegistrationDocs.Validate);
        group.MapMethods("/jobs/parse", PutOrPost, Parse).Describe(() => JobRegistrationDocs.Parse);
    }

    /// <summary>Registers a job.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is empty if only the body contains the ID.</param>
    private static async Task<Response> RegisterAsync(
        WriteRequest request, string id, JobWriteService jobs, RegionRule region, RequestCounters counters)
    {
        if (!(await request.ReadBodyAsync(JobRegisterRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Job is null)
        {
            return JobErrors.NoJob;
        }

        // Nomad: an empty ID is a validation error like others.
        if (body.Job.ID is null)
        {
            return JobErrors.NoId;
        }

        if (id.Length > 0 && body.Job.ID != id)
        {
            return JobErrors.PathMismatch;
        }

        if (body.EvalPriority is < 0 or > HighestEvalPriority)
        {
            return JobErrors.BadEvalPriority;
        }

        if (body.Job is { Type: JobType.System, TaskGroups: { } groups } && groups.Exists(group => group?.Scaling is not null))
        {
            return JobErrors.SystemScaling;
        }

        request.CompleteFrom(JobTarget.RegionOf(body, request.Region), token: "");
        if (!request.Authenticate(out var caller, out error))
        {
            return error;
        }

        var ns = JobTarget.NamespaceOf(body, request.Query.Get("namespace"));
        var registration = JobRegistrationRequest.Of(body, region.Own, ns, jobs.DefaultPriority, request.Version);
        if (jobs.IsForOtherRegions(registration.Job))
        {
            return counters.Refuse(request.Context, SeveralRegions);
        }

        return Response.Written(await jobs.RegisterAsync(registration with
        {
            Job = registration.Job with { NomadTokenID = caller.TokenId },
            IsOfManagement = caller.IsManagement,
            IsAuthorized = MaySubmit(request, body, ns, NamespaceCapability.RegisterJob)
                && caller.Permissions.AllowVolumesOf(registration.Job),
        }), static written => written.Index);
    }

    private static async Task<Response> DeregisterAsync(string id, WriteRequest request, JobWriteService jobs)
    {
        var evalPriority = 0L;
        if ((request.Query.ReadBool("purge", out var purge) ?? request.Query.ReadInt("eval_priority", out evalPriority)) is { } reason)
        {
            return JobErrors.BadParameter(reason);
        }

        if (request.Query.ReadBool("no_shutdown_delay", out var noShutdownDelay) is { } unreadable)
        {
            // Nomad: the text has a stray letter after the name.
            return JobErrors.BadParameter(unreadable.Replace("_delay\" (", "_delay\"q (", StringComparison.Ordinal));
        }

        // Nomad: unlike a registration, a stop takes a negative priority as a missing one.
        if (evalPriority > HighestEvalPriority)
        {
            return JobErrors.BadEvalPriority;
        }

        return request.Authorize(Permission.OneInNamespace(request.Namespace, purge ? Purging : Stopping), out var error)
            ? Response.Written(
                await jobs.DeregisterAsync(request.Namespace, id, purge, evalPriority, noShutdownDelay),
                static written => written.Index)
            : error;
    }

    private static async Task<Response> ValidateAsync(WriteRequest request, JobWriteService jobs, RegionRule region)
    {
        if (!(await request.ReadBodyAsync(JobRegisterRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Job is null)
        {
            return JobErrors.NoJob;
        }

        if (!request.Authorize(
            Permission.Namespace(JobTarget.NamespaceOf(body, request.Query.Get("namespace")), NamespaceCapability.ReadJob),
            out error))
        {
            return error;
        }

        // Nomad: the job is validated for its own namespace. The query and the region are ignored.
        var ns = JobTarget.NamespaceOf(body, query: "");
        var registration = JobRegistrationRequest.Of(body, region.Own, ns, jobs.DefaultPriority, request.Version);
        return ExposedChecks.Check(registration.Job) ?? Response.Json(WireBytes.Of(await jobs.ValidateAsync(registration), WriteResult));
    }

    private static async Task<Response> PlanAsync(
        string id, WriteRequest request, JobWriteService jobs, JobPlans plans, RegionRule region, RequestCounters counters)
    {
        if (!(await request.ReadBodyAsync(JobPlanRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Registration.Job is not { } job)
        {
            return JobErrors.NoJob;
        }

        if (string.IsNullOrEmpty(job.ID))
        {
            return JobErrors.NoPlannedId;
        }

        if (job.ID != id)
        {
            return JobErrors.OtherId;
        }

        request.CompleteFrom(JobTarget.RegionOf(body.Registration, request.Region), token: "");
        if (!request.Authenticate(out _, out error))
        {
            return error;
        }

        var ns = JobTarget.NamespaceOf(body.Registration, request.Query.Get("namespace"));
        var registration = JobRegistrationRequest.Of(body.Registration, region.Own, ns, jobs.DefaultPriority, request.Version) with
        {
            IsAuthorized = MaySubmit(request, body.Registration, ns, NamespaceCapability.PlanJob),
        };
        return jobs.IsForOtherRegions(registration.Job)
            ? counters.Refuse(request.Context, SeveralRegions)
            : Response.Written(plans.Plan(registration, body.Diff, request.Aborted), static response => response.JobModifyIndex);
    }

    /// <param name="capability">The capability that allows only this operation, and can replace <c>submit-job</c>.</param>
    private static bool MaySubmit(WriteRequest request, JobRegisterRequest body, string ns, NamespaceCapability capability) =>
        request.Allows(Permission.OneInNamespace(ns, NamespaceCapability.SubmitJob | capability))
        && (!body.PolicyOverride || request.Allows(Permission.Namespace(ns, NamespaceCapability.SentinelOverride)));

    private static Response Parse(WriteRequest request, RequestCounters counters)
    {
        counters.CountNotImplemented(request.Context, "jobs written in HCL");
        return JobErrors.NoParser;
    }

    /// <summary>Nomad: the response contains the validation errors as a list and as one text.</summary>
    private static void WriteResult(GoWriter w, (IReadOnlyList<string> Errors, string Warnings) result)
    {
        w.BeginObject();
        w.Member("DriverConfigValidated"u8, true);
        w.List("ValidationErrors"u8, result.Errors.Count == 0 ? null : result.Errors);
        w.Member("Error"u8, result.Errors.Count == 0 ? "" : MultiError.Text(result.Errors));
        w.Member("Warnings"u8, result.Warnings);
        w.EndObject();
    }
}
