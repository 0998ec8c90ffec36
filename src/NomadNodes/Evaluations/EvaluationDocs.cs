using NomadNodes.Allocations;
using NomadNodes.Http;
using NomadNodes.Jobs;

namespace NomadNodes.Evaluations;

/// <summary>The API document of the endpoints of evaluations.</summary>
internal static class EvaluationDocs
{
    public static readonly EndpointDoc List = new("List evaluations")
    {
        Description = "The whole evaluations in the order of their creation or, with a prefix, ordered by ID. "
            + "The token of a page has the form CreateIndex.ID or, with a prefix, ID.",
        Parameters =
        [
            ParameterDoc.Text(
                "prefix",
                "The beginning of the evaluation ID. The number of hexadecimal digits must be even. Hyphens are ignored.",
                "5456bd7a"),
            ParameterDoc.Text("status", "The status of the evaluations. It cannot be combined with a filter.", "blocked"),
            ParameterDoc.Text("job", "The job of the evaluations. It cannot be combined with a filter.", JobExamples.JobId),
            .. CommonDocs.Page, CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read("The evaluations.", JobExamples.Evaluation.AsList(), HeaderDoc.NextToken),
            CommonDocs.Error("filter is combined with status or job", EvaluationErrors.FilterAmongOthers),
            CommonDocs.Error("The prefix is not valid", EvaluationErrors.PrefixFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete evaluations")
    {
        Description = "With IDs, either all evaluations are deleted or none. A filter skips those that are not safe to delete: their "
            + "job is neither stopped nor dead, and one of their allocations runs, is unknown, or waits to be rescheduled. The broker of "
            + "the scheduler must be paused (PauseEvalBroker).",
        Parameters =
            [ParameterDoc.Text("namespace", "The namespace for the filter. The default is default, and * stands for all namespaces.", "*")],
        Body = new BodyDoc(
            "Either EvalIDs or Filter.",
            new Example("""{"Filter": "JobID == \"webapp\""}""", typeof(EvalDeleteRequest))),
        Responses =
        [
            ResponseDoc.Written("The evaluations were deleted.", """{"Count": 1, "Index": 42}"""),
            CommonDocs.Error("Neither EvalIDs nor Filter is set", EvaluationErrors.NoChoice),
            CommonDocs.Error("Both EvalIDs and Filter are set", EvaluationErrors.TwoChoices),
            CommonDocs.Error("The broker is not paused", EvaluationErrors.BrokerRuns),
            CommonDocs.Error("The evaluation does not exist", EvaluationErrors.NotFoundOnDelete),
            CommonDocs.Error(
                "The evaluation is not safe to delete", EvaluationErrors.NotSafeToDelete("5456bd7a-9fc0-c0dd-6131-cbee77f57577")),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Count = new("Count evaluations")
    {
        Parameters = [.. CommonDocs.Page.Where(one => one.Name == "filter"), CommonDocs.Namespaces],
        Responses =
        [
            ResponseDoc.Read(
                "The number of evaluations.",
                """{"Count": 3, "Index": 12, "LastContact": 0, "KnownLeader": true, "NextToken": ""}"""),
            CommonDocs.Error("The filter cannot be parsed", EvaluationErrors.FilterUnreadable("1:1 (0): no match found, expected: …")),
        ],
    };

    public static readonly EndpointDoc Find = new("Read an evaluation")
    {
        Description = "Empty fields are left out.",
        Parameters =
            [Id, ParameterDoc.Text("related", "If the value is true, the response includes stubs of the related evaluations.", "true")],
        Responses =
        [
            ResponseDoc.Read("The evaluation.", JobExamples.Evaluation),
            CommonDocs.Error("The evaluation does not exist", EvaluationErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The ID is not valid", EvaluationErrors.LookupFailed("UUID must be 36 characters")),
        ],
    };

    public static readonly EndpointDoc Allocations = new("List an evaluation's allocations")
    {
        Description = "The stubs of the allocations that the evaluation placed or was the last to change, ordered by ID. "
            + "For an evaluation that does not exist, the list is empty.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.Read("The allocations.", JobExamples.AllocationList),
            CommonDocs.Error("The ID is not valid", AllocationErrors.LookupFailed("UUID must be 36 characters")),
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The full ID of the evaluation.", JobExamples.EvaluationId);
}
