using NomadNodes.Http;

namespace NomadNodes.Jobs;

/// <summary>The API document of the endpoints that register, validate, plan and stop jobs.</summary>
internal static class JobRegistrationDocs
{
    private const string Job = """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""";

    // A new version of a job of the demo cluster. Its deployment waits for a promotion, so there is time to try the requests for it.
    private const string Canary = """
        {"Job": {"ID": "example", "NodePool": "prod-eng", "Datacenters": ["*"], "TaskGroups": [{"Name": "cache", "Count": 1,
        "Update": {"Canary": 1, "MinHealthyTime": 1000000000},
        "Tasks": [{"Name": "redis", "Driver": "docker", "Config": {"image": "redis:8"}}]}]}}
        """;

    public static readonly EndpointDoc Register = new("Register a job")
    {
        Description = "Stores a new job, or a new version of an existing job, and an evaluation of it in one write. An unchanged job is "
            + "evaluated again. Periodic and parameterized jobs are not evaluated. The server "
            + "[does not validate or run every block of a job](compatibility.md#jobs). Volumes and CSI plugins need "
            + "[further permissions](acls.md#permissions). `PolicyOverride` requires `sentinel-override`, and has no other effect.",
        Parameters = [Namespace],
        Body = Body,
        Responses = Responses,
    };

    public static readonly EndpointDoc RegisterNamed = new("Register a job by ID")
    {
        Description = "Like PUT /v1/jobs. The ID of the job must match the path.",
        Parameters = [Id, Namespace],
        Body = Body with { Example = new Example(Canary, typeof(JobRegisterRequest)) },
        Responses = [.. Responses, CommonDocs.Error("The body contains another job ID", JobErrors.PathMismatch)],
    };

    public static readonly EndpointDoc Deregister = new("Stop or purge a job")
    {
        Description = "Stopping creates a new version. Purging removes the job with its summary, deployments and allocations. If the job "
            + "does not exist, the request succeeds and nothing is written. The server ignores the parameter `global`.",
        Parameters =
        [
            Id,
            Namespace,
            ParameterDoc.Switch("purge", "Remove the job and its data.", "true"),
            ParameterDoc.Switch("no_shutdown_delay", "Stop the tasks without their shutdown delay.", "true"),
            ParameterDoc.Number("eval_priority", "The priority of the evaluation. The default is the priority of the job.", "50"),
        ],
        Responses =
        [
            ResponseDoc.Written("Done.", JobExamples.DeregisterResponse),
            CommonDocs.Error("The job's node pool was deleted, and purge is not set", JobErrors.NotStopped(JobErrors.NoPool("web", "old"))),
            CommonDocs.Error("eval_priority is above 100", JobErrors.BadEvalPriority),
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
            + "With Diff, the response compares the job with the stored one. `PolicyOverride` requires `sentinel-override`.",
        Parameters = [Id, Namespace],
        Body = new("The body of a registration.", new Example(Canary, typeof(JobPlanRequest))),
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

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", "example");

    private static ParameterDoc Namespace =>
        ParameterDoc.Text("namespace", "The namespace of the job. It takes precedence over the body.", "default");

    private static BodyDoc Body => new(
        "Durations are in nanoseconds. Missing fields have Nomad's defaults. With EnforceIndex, the stored job must have the index "
            + "JobModifyIndex. With PreserveCounts, existing groups keep their counts. "
            + "Fields that the server sets are ignored, so that a response can be sent back as a request.",
        new Example(
            """
            {"Job": {"ID": "web", "Datacenters": ["*"], "TaskGroups": [{"Name": "g", "Count": 2, "Scaling": {"Min": 1, "Max": 5},
            "Services": [{"Name": "web", "Provider": "nomad"}], "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "nginx"},
            "Resources": {"CPU": 100, "MemoryMB": 64}, "Actions": [{"Name": "hi", "Command": "/bin/echo"}]}]}]},
            "Submission": {"Source": "job \"web\" {}", "Format": "hcl2"}}
            """,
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
