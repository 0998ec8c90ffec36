using NomadNodes.Http;

namespace NomadNodes.Jobs;

/// <summary>The API document of the endpoints that launch parameterized and periodic jobs.</summary>
internal static class JobLaunchDocs
{
    public static readonly EndpointDoc Dispatch = new("Dispatch a parameterized job")
    {
        Description = "Runs a copy of the job with a payload and metadata.",
        Parameters =
        [
            Id,
            Namespace,
            ParameterDoc.Text("idempotency_token", "A second request with the same token returns the child of the first.", "order-17"),
        ],
        Body = new(
            "The payload is base64. Meta can have the keys that the job declares.",
            new Example("""{"Payload": "aGVsbG8=", "Meta": {"input": "a.mp4"}}""", typeof(JobDispatchRequest))),
        Responses =
        [
            ResponseDoc.Written(
                "The child.",
                """{"DispatchedJobID": "enc/dispatch-1797533593-7635c965", "EvalID": "bc27ed83-7f74-8d75-2182-e21f2b9e8d1d", "EvalCreateIndex": 11, "JobCreateIndex": 11, "Index": 11}"""),
            CommonDocs.Error("The job does not exist", DispatchErrors.NotFound),
            CommonDocs.Error("The job is not parameterized", DispatchErrors.NotParameterized("web")),
            CommonDocs.Error("The job is stopped", DispatchErrors.Stopped("enc")),
            CommonDocs.Error("The job needs a payload", DispatchErrors.PayloadMissing),
            CommonDocs.Error("The job does not declare a key", DispatchErrors.UnpermittedMeta(["color"])),
            CommonDocs.Error("A required key is missing", DispatchErrors.MissingMeta(["input"])),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc DispatchPayload = new("Dispatch a parameterized job with a raw payload")
    {
        Description = "Runs a copy of the job. The body of the request is the payload, in any format.",
        Parameters = Dispatch.Parameters,
        Responses = [.. Dispatch.Responses.Except(CommonDocs.BodyErrors)],
    };

    public static readonly EndpointDoc Force = new("Launch a periodic job now")
    {
        Description = "The request requires `submit-job`, `dispatch-job` or `force-periodic-job`. "
            + "Unlike on a real server, two launches within one second create two child jobs.",
        Parameters = [Id with { Example = "beat" }, Namespace],
        Responses =
        [
            ResponseDoc.Written(
                "The evaluation of the child.",
                """{"EvalID": "861cbe9f-5fba-d0c0-ea57-13cc25e10eca", "EvalCreateIndex": 11, "Index": 11}"""),
            CommonDocs.Error("The job does not exist", JobErrors.MissingOnEvaluate),
            CommonDocs.Error("The job is not periodic", PeriodicErrors.NotPeriodic),
            CommonDocs.Error("The job is stopped or disabled", PeriodicErrors.NotActive("beat", "default")),
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The job's ID; it can contain slashes.", "enc");

    private static ParameterDoc Namespace => ParameterDoc.Text("namespace", "The namespace of the job.", "default");
}
