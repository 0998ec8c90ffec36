using NomadNodes.Http;

namespace NomadNodes.Jobs;

/// <summary>The API document of the endpoints that evaluate jobs and mark them as stable.</summary>
internal static class JobActionDocs
{
    public static readonly EndpointDoc Evaluate = new("Evaluate a job")
    {
        Description = "The request requires `submit-job` or `evaluate-job`.",
        Parameters = [Id, Namespace],
        Body = new(
            "If ForceReschedule is true, failed allocations are replaced at once.",
            new Example("""{"JobID": "webapp", "EvalOptions": {"ForceReschedule": true}}""", typeof(JobEvaluateRequest)),
            Required: false),
        Responses =
        [
            ResponseDoc.Written("The new evaluation.", JobExamples.RegisterResponse),
            CommonDocs.Error("JobID is missing in the body", JobErrors.NoEvaluatedId),
            CommonDocs.Error("The body contains another JobID", JobErrors.EvaluatedMismatch),
            CommonDocs.Error("The job does not exist", JobErrors.MissingOnEvaluate),
            CommonDocs.Error("The job is periodic", JobErrors.PeriodicEvaluated),
            CommonDocs.Error("The job is parameterized", JobErrors.ParameterizedEvaluated),
        ],
    };

    public static readonly EndpointDoc SetStable = new("Mark a job as stable or not")
    {
        Parameters = [Id, Namespace],
        Body = new(
            "JobVersion is the version to mark.",
            new Example("""{"JobID": "webapp", "JobVersion": 0, "Stable": true}""", typeof(JobStabilityRequest))),
        Responses =
        [
            ResponseDoc.Written("The index of the write.", """{"Index": 42}"""),
            CommonDocs.Error("JobID is missing in the body", JobErrors.NoStableId),
            CommonDocs.Error("The body contains another JobID", JobErrors.OtherId),
            CommonDocs.Error("The job does not have this version", JobErrors.NoVersion("default", "web", 3)),
            CommonDocs.Error("The node pool of this version was deleted", JobErrors.NoPool("web", "old")),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job.", JobExamples.JobId);

    private static ParameterDoc Namespace => ParameterDoc.Text("namespace", "The namespace of the job.", "default");
}
