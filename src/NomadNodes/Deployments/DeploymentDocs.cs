using NomadNodes.Http;
using NomadNodes.Jobs;

namespace NomadNodes.Deployments;

/// <summary>The API document of the endpoints of deployments.</summary>
internal static class DeploymentDocs
{
    public static readonly EndpointDoc List = new("List deployments")
    {
        Description = "The deployments in the order of their creation or, with a prefix, ordered by ID.",
        Parameters =
        [
            ParameterDoc.Text(
                "prefix",
                "The beginning of the deployment ID. The number of hexadecimal digits must be even. Hyphens are ignored.",
                "5456bd7a"),
            .. CommonDocs.Page, CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read("The deployments.", JobExamples.Deployment.AsList(), HeaderDoc.NextToken),
            CommonDocs.Error("The prefix is not valid", DeploymentErrors.PrefixFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc SetHealth = new("Set the health of allocations")
    {
        Description = "For groups with the health check manual. An unhealthy allocation makes the deployment fail. "
            + "With auto_revert, the last stable version of the job is then restored.",
        Parameters = [ParameterDoc.Path("id", "The full ID of the deployment.", JobExamples.DeploymentId)],
        Body = new BodyDoc(
            "The ID of the deployment and the IDs of its allocations.",
            new Example(
                $$"""{"DeploymentID": "{{JobExamples.DeploymentId}}", "HealthyAllocationIDs": ["5456bd7a-9fc0-c0dd-6131-cbee77f57577"], "UnhealthyAllocationIDs": []}""")
            {
                Members = new Dictionary<string, Type> { ["UnhealthyAllocationIDs"] = typeof(string) },
            }),
        Responses =
        [
            ResponseDoc.Written(
                "The health was set.",
                """{"EvalID": "5456bd7a-9fc0-c0dd-6131-cbee77f57577", "EvalCreateIndex": 14, "DeploymentModifyIndex": 14, "RevertedJobVersion": null, "Index": 14}"""),
            CommonDocs.Error("The deployment does not exist", DeploymentErrors.Unknown),
            CommonDocs.Error("The body contains another DeploymentID", DeploymentErrors.PathMismatch),
            CommonDocs.Error("The deployment has ended", DeploymentErrors.Ended),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Allocations = new("List the allocations of a deployment")
    {
        Parameters = [Id],
        Responses = [ResponseDoc.Read("The allocations by ID. A deployment that does not exist has none.", JobExamples.AllocationList)],
    };

    public static readonly EndpointDoc Promote = Action(
        "Promote the canaries of a deployment",
        "All promotes every group, Groups those with these names. The old allocations are then replaced.",
        "promote",
        new BodyDoc(
            "The deployment's ID, and the groups.",
            new Example($$"""{"DeploymentID": "{{JobExamples.DeploymentId}}", "All": true, "Groups": []}""")
            {
                Members = new Dictionary<string, Type> { ["Groups"] = typeof(string) },
            }),
        CommonDocs.Error(
            "The canaries of a group are not healthy",
            DeploymentErrors.NotHealthy([DeploymentErrors.GroupNotHealthy("g", 0, 1)])));

    public static readonly EndpointDoc Fail = Action(
        "Fail a deployment", "Its canaries are stopped. With auto_revert the job returns to its last stable version.", "fail", body: null);

    public static readonly EndpointDoc Pause = Action(
        "Pause or resume a deployment", "While it is paused, nothing new is rolled out.", "pause",
        new BodyDoc(
            "The deployment's ID. Pause false resumes the deployment.",
            new Example($$"""{"DeploymentID": "{{JobExamples.DeploymentId}}", "Pause": true}""")));

    public static readonly EndpointDoc Unblock = Action(
        "Unblock a deployment", "Only deployments of several regions can be blocked, and this server has none: nothing changes.", "unblock",
        new BodyDoc("The deployment's ID.", new Example($$"""{"DeploymentID": "{{JobExamples.DeploymentId}}"}""")));

    public static readonly EndpointDoc Find = new("Read a deployment")
    {
        Parameters = [ParameterDoc.Path("id", "The full ID of the deployment.", JobExamples.DeploymentId)],
        Responses =
        [
            ResponseDoc.Read("The deployment.", JobExamples.Deployment),
            CommonDocs.Error("The deployment does not exist", DeploymentErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The ID is not valid", DeploymentErrors.LookupFailed("UUID must be 36 characters")),
        ],
    };
    private static ParameterDoc Id => ParameterDoc.Path("id", "The deployment's ID, in full.", JobExamples.DeploymentId);

    private static EndpointDoc Action(string summary, string description, string action, BodyDoc? body, params ResponseDoc[] errors) =>
        new(summary)
        {
            Description = description,
            Parameters = [Id],
            Body = body,
            Responses =
            [
                ResponseDoc.Written(
                    "Done.",
                    """{"EvalID": "5456bd7a-9fc0-c0dd-6131-cbee77f57577", "EvalCreateIndex": 14, "DeploymentModifyIndex": 14, "RevertedJobVersion": null, "Index": 14}"""),
                CommonDocs.Error("The deployment does not exist", DeploymentErrors.Unknown),
                CommonDocs.Error("The deployment is over", DeploymentErrors.EndedFor(action)),
                .. errors,
                .. body is null ? [] : CommonDocs.BodyErrors,
            ],
        };
}
