using System.Diagnostics.CodeAnalysis;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.Deployments;

/// <summary>The endpoints of deployments. See https://developer.hashicorp.com/nomad/api-docs/deployments.</summary>
internal sealed class DeploymentEndpoints(DeploymentReads deployments, DeploymentHealth health, DeploymentActions actions)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/deployments", ListAsync, () => DeploymentDocs.List);
        map.Read("/v1/deployment/{id}", FindAsync, () => DeploymentDocs.Find);
        map.Write("/v1/deployment/allocation-health/{id}", SetHealthAsync, () => DeploymentDocs.SetHealth);
        map.Read("/v1/deployment/allocations/{id}", ListAllocationsAsync, () => DeploymentDocs.Allocations);
        map.Write("/v1/deployment/promote/{id}", PromoteAsync, () => DeploymentDocs.Promote);
        map.Write("/v1/deployment/fail/{id}", FailAsync, () => DeploymentDocs.Fail);
        map.Write("/v1/deployment/pause/{id}", PauseAsync, () => DeploymentDocs.Pause);
        map.Write("/v1/deployment/unblock/{id}", UnblockAsync, () => DeploymentDocs.Unblock);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await deployments.ListAsync(request.CreationList, request.Options, request.Aborted)
            : error;

    private async ValueTask<Response> FindAsync(ReadRequest request) => request.Authorize(NamespaceCapability.ReadJob, out var error)
        ? Response.Find(await deployments.FindAsync(request.Id, request.Options, request.Aborted), DeploymentErrors.NotFound)
        : error;

    private async ValueTask<Response> ListAllocationsAsync(ReadRequest request) =>
        request.Authorize(
            Permission.Namespace(health.NamespaceOf(request.Id) ?? request.Namespace, NamespaceCapability.ReadJob),
            out var error)
            ? await deployments.AllocationsAsync(request.Id, request.Options, request.Aborted)
            : error;

    private ValueTask<Response> PromoteAsync(WriteRequest request) =>
        ActAsync(
            request,
            DeploymentActionRequest.Promote,
            NamespaceCapability.PromoteDeployment,
            body => actions.PromoteAsync(body.DeploymentID, body.All ? null : body.Groups ?? []));

    private ValueTask<Response> PauseAsync(WriteRequest request) =>
        ActAsync(
            request,
            DeploymentActionRequest.Pause,
            NamespaceCapability.PauseDeployment,
            body => actions.PauseAsync(body.DeploymentID, body.IsPaused));

    private ValueTask<Response> UnblockAsync(WriteRequest request) =>
        ActAsync(
            request,
            DeploymentActionRequest.Unblock,
            NamespaceCapability.UnblockDeployment,
            body => actions.UnblockAsync(body.DeploymentID));

    private async ValueTask<Response> ActAsync(
        WriteRequest request,
        GoObject<DeploymentActionRequest> form,
        NamespaceCapability capability,
        Func<DeploymentActionRequest, Task<Outcome<DeploymentUpdateResponse>>> act)
    {
        if (!(await request.ReadBodyAsync(form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.DeploymentID.Length == 0 || body.DeploymentID != request.Id)
        {
            return body.DeploymentID.Length == 0 ? DeploymentErrors.NoId : DeploymentErrors.PathMismatch;
        }

        return Authorize(request, capability, out error) ? Response.Written(await act(body), static response => response.Index) : error;
    }

    /// <summary>Nomad: this request needs no body.</summary>
    private async ValueTask<Response> FailAsync(WriteRequest request) =>
        Authorize(request, NamespaceCapability.FailDeployment, out var error)
            ? Response.Written(await actions.FailAsync(request.Id), static response => response.Index)
            : error;

    private bool Authorize(WriteRequest request, NamespaceCapability capability, [NotNullWhen(false)] out ApiError? error) =>
        request.Authorize(
            Permission.OneInNamespace(health.NamespaceOf(request.Id) ?? request.Namespace, NamespaceCapability.SubmitJob | capability),
            out error);

    private async ValueTask<Response> SetHealthAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(DeploymentAllocHealthRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.DeploymentID.Length == 0)
        {
            return DeploymentErrors.NoId;
        }

        if (body.DeploymentID != request.Id)
        {
            return DeploymentErrors.PathMismatch;
        }

        if (body is { HealthyAllocationIDs: null or [], UnhealthyAllocationIDs: null or [] })
        {
            return DeploymentErrors.NoAllocations;
        }

        return Authorize(request, NamespaceCapability.SetAllocHealthDeployment, out error)
            ? Response.Written(await health.SetAsync(body), static response => response.Index)
            : error;
    }
}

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
            $$"""{"DeploymentID": "{{JobExamples.DeploymentId}}", "HealthyAllocationIDs": ["5456bd7a-9fc0-c0dd-6131-cbee77f57577"]}"""),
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
            new Example($$"""{"DeploymentID": "{{JobExamples.DeploymentId}}", "All": true}""")),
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
                    "The health was set.",
                    """{"EvalID": "5456bd7a-9fc0-c0dd-6131-cbee77f57577", "EvalCreateIndex": 14, "DeploymentModifyIndex": 14, "RevertedJobVersion": null, "Index": 14}"""),
                CommonDocs.Error("The deployment does not exist", DeploymentErrors.Unknown),
                CommonDocs.Error("The deployment is over", DeploymentErrors.EndedFor(action)),
                .. errors,
                .. body is null ? [] : CommonDocs.BodyErrors,
            ],
        };
}
