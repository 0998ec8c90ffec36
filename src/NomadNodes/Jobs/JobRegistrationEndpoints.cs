using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that register, validate, plan and stop jobs. See https://developer.hashicorp.com/nomad/api-docs/jobs.</summary>
/// <param name="region">The region of the server.</param>
/// <param name="counters">Counts the requests that this server cannot handle.</param>
internal sealed class JobRegistrationEndpoints(JobWrites jobs, JobPlans plans, string region, RequestCounters counters)
{
    private const NamespaceCapability Purging = NamespaceCapability.SubmitJob | NamespaceCapability.PurgeJob;

    // Nomad: a caller who can purge a job can also stop it.
    private const NamespaceCapability Stopping = Purging | NamespaceCapability.DeregisterJob;

    public void Map(EndpointMap map)
    {
        map.Write("/v1/jobs", request => RegisterAsync(request, ""), () => JobRegistrationDocs.Register);
        map.Write("/v1/job/{id}", request => RegisterAsync(request, request.Id), () => JobRegistrationDocs.RegisterNamed);
        map.Delete("/v1/job/{id}", DeregisterAsync, () => JobRegistrationDocs.Deregister);
        map.Write("/v1/job/{id}/plan", PlanAsync, () => JobRegistrationDocs.Plan);
        map.Write("/v1/validate/job", ValidateAsync, () => JobRegistrationDocs.Validate);
        map.Write("/v1/jobs/parse", Parse, () => JobRegistrationDocs.Parse);
    }

    /// <summary>Registers a job.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is empty if only the body contains the ID.</param>
    private async ValueTask<Response> RegisterAsync(WriteRequest request, string id)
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

        if (body.EvalPriority is < 0 or > 100)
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
        var registration = JobRegistrationRequest.Of(body, region, ns, jobs.DefaultPriority);
        return Response.Written(await jobs.RegisterAsync(registration with
        {
            Job = registration.Job with { NomadTokenID = caller.TokenId },
            IsOfManagement = caller.IsManagement,
            IsAuthorized = request.Allows(Permission.OneInNamespace(ns, NamespaceCapability.SubmitJob | NamespaceCapability.RegisterJob)),
        }), static written => written.Index);
    }

    private async ValueTask<Response> DeregisterAsync(WriteRequest request)
    {
        var evalPriority = 0L;
        if ((request.Query.ReadBool("purge", out var purge) ?? request.Query.ReadInt("eval_priority", out evalPriority)) is { } reason)
        {
            return JobErrors.BadParameter(reason);
        }

        return request.Authorize(Permission.OneInNamespace(request.Namespace, purge ? Purging : Stopping), out var error)
            ? Response.Written<JobDeregisterResponse>(
                await jobs.DeregisterAsync(request.Namespace, request.Id, purge, evalPriority),
                static written => written.Index)
            : error;
    }

    private async ValueTask<Response> ValidateAsync(WriteRequest request)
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
        var registration = JobRegistrationRequest.Of(body, region, JobTarget.NamespaceOf(body, query: ""), jobs.DefaultPriority);
        return Response.Json(WireBytes.Of(await jobs.ValidateAsync(registration), WriteResult));
    }

    private async ValueTask<Response> PlanAsync(WriteRequest request)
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

        if (job.ID != request.Id)
        {
            return JobErrors.OtherId;
        }

        request.CompleteFrom(JobTarget.RegionOf(body.Registration, request.Region), token: "");
        if (!request.Authenticate(out _, out error))
        {
            return error;
        }

        var ns = JobTarget.NamespaceOf(body.Registration, request.Query.Get("namespace"));
        var registration = JobRegistrationRequest.Of(body.Registration, region, ns, jobs.DefaultPriority) with
        {
            IsAuthorized = request.Allows(Permission.OneInNamespace(ns, NamespaceCapability.SubmitJob | NamespaceCapability.PlanJob)),
        };
        return Response.Written(plans.Plan(registration, body.Diff, request.Aborted), static response => response.JobModifyIndex);
    }

    private Response Parse(WriteRequest request)
    {
        CountUnserved(request);
        return JobErrors.NoParser;
    }

    /// <summary>Counts the request as one for an unknown path, so that the operator can see which features clients need.</summary>
    private void CountUnserved(WriteRequest request) =>
        counters.CountUnknown(request.Context.Request.Method, RawTarget.Path(RawTarget.Of(request.Context)).ToString());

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

/// <summary>The API document of the endpoints that register, validate, plan and stop jobs.</summary>
internal static class JobRegistrationDocs
{
    private const string Job = """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""";

    public static readonly EndpointDoc Register = new("Register a job")
    {
        Description = "Stores a new job, or a new version of an existing job, and an evaluation of it in one write. "
            + "An unchanged job is evaluated again. "
            + "Periodic and parameterized jobs are not evaluated.",
        Parameters = [Namespace],
        Body = Body,
        Responses = Responses,
    };

    public static readonly EndpointDoc RegisterNamed = new("Register a job by ID")
    {
        Description = "Like PUT /v1/jobs. The ID of the job must match the path.",
        Parameters = [Id, Namespace],
        Body = Body,
        Responses = [.. Responses, CommonDocs.Error("The body contains another job ID", JobErrors.PathMismatch)],
    };

    public static readonly EndpointDoc Deregister = new("Stop or purge a job")
    {
        Description = "Stopping creates a new version. Purging removes the job with its summary, deployments and allocations. "
            + "If the job does not exist, the request succeeds and nothing is written.",
        Parameters =
        [
            Id,
            Namespace,
            ParameterDoc.Switch("purge", "Remove the job and its data.", "true"),
            ParameterDoc.Number("eval_priority", "The priority of the evaluation. The default is the priority of the job.", "50"),
        ],
        Responses =
        [
            ResponseDoc.Written("Done.", JobExamples.DeregisterResponse),
            CommonDocs.Error("purge is not a boolean", JobErrors.BadParameter("Failed to parse value of \"purge\" (x) as a bool: …")),
        ],
    };

    public static readonly EndpointDoc Validate = new("Validate a job")
    {
        Description = "Returns the errors that a registration would have, with status 200. Nothing is stored.",
        Parameters = [Namespace],
        Body = new BodyDoc("The job.", new Example(Job, typeof(JobRegisterRequest))),
        Responses =
        [
            new ResponseDoc(
                200,
                "The result of the validation.",
                ResponseDoc.Json,
                """{"DriverConfigValidated": true, "ValidationErrors": ["Missing job task groups"], "Error": "1 error occurred:\n\t* Missing job task groups\n\n", "Warnings": ""}"""),
            CommonDocs.Error("The job is missing", JobErrors.NoJob),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Parse = new("Parse a job in HCL")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "This request always fails, because the server accepts jobs only as JSON.",
        Body = new BodyDoc("The body is not read.", """{"JobHCL": "job \"web\" {}", "Canonicalize": true}""", Required: false),
        Responses = [CommonDocs.Error("Always", JobErrors.NoParser)],
    };

    public static readonly EndpointDoc Plan = new("Plan the registration of a job")
    {
        Description = "The scheduler decides as if the job was registered, and nothing is stored. "
            + "With Diff, the response compares the job with the stored one.",
        Parameters = [Id, Namespace],
        Body = new("The body of a registration.", new Example(
            """{"Job": {"ID": "web", "Datacenters": ["dc1"], "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}, "Diff": false}""",
            typeof(JobPlanRequest))),
        Responses =
        [
            ResponseDoc.Written("The decision.", """
                {"Annotations": {"DesiredTGUpdates": {"g": {"Ignore": 0, "Place": 1, "Migrate": 0, "Stop": 0, "InPlaceUpdate": 0, "DestructiveUpdate": 0, "Canary": 0, "Preemptions": 0,
                "Disconnect": 0, "Reconnect": 0, "RescheduleNow": 0, "RescheduleLater": 0}}, "PreemptedAllocs": null}, "FailedTGAllocs": null, "JobModifyIndex": 0, "CreatedEvals": null,
                "Diff": null, "NextPeriodicLaunch": null, "Warnings": "", "Index": 0}
                """),
            CommonDocs.Error("The job is missing", JobErrors.NoJob),
            CommonDocs.Error("The ID of the job is missing", JobErrors.NoPlannedId),
            CommonDocs.Error("The body contains another job ID", JobErrors.OtherId),
            CommonDocs.Error("The job is not valid", JobErrors.Invalid([JobStructure.MissingGroups])),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", "web");

    private static ParameterDoc Namespace =>
        ParameterDoc.Text("namespace", "The namespace of the job. It takes precedence over the body.", "default");

    private static BodyDoc Body => new(
        "Durations are in nanoseconds. Missing members have Nomad's defaults. With EnforceIndex, the stored job must have the index "
            + "JobModifyIndex. With PreserveCounts, existing groups keep their counts. "
            + "Members that the server sets are ignored, so that a response can be sent back as a request.",
        new Example(
            """{"Job": {"ID": "web", "Datacenters": ["dc1"], "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "mock_driver", "Config": {"run_for": "10h"}, "Resources": {"CPU": 100, "MemoryMB": 64}}]}]}}""",
            typeof(JobRegisterRequest)));

    private static IReadOnlyList<ResponseDoc> Responses =>
    [
        ResponseDoc.Written("Done.", JobExamples.RegisterResponse),
        CommonDocs.Error("The job is missing", JobErrors.NoJob),
        CommonDocs.Error("The ID of the job is missing", JobErrors.NoId),
        CommonDocs.Error("The job is not valid", JobErrors.Invalid([JobStructure.MissingGroups])),
        CommonDocs.Error("With EnforceIndex, the stored job has another index", JobErrors.IndexConflict(7, 9)),
        .. CommonDocs.BodyErrors,
    ];
}
