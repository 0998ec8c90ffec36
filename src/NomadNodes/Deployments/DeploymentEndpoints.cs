using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Deployments;

/// <summary>The endpoints of deployments. See https://developer.hashicorp.com/nomad/api-docs/deployments.</summary>
internal static class DeploymentEndpoints
{
    public static void MapDeployments(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Deployments");
        group.MapGet("/deployments", ListAsync).Describe(() => DeploymentDocs.List);
        group.MapGet("/deployment/{id}", FindAsync).Describe(() => DeploymentDocs.Find);
        group.MapMethods("/deployment/allocation-health/{id}", PutOrPost, SetHealthAsync).Describe(() => DeploymentDocs.SetHealth);
        group.MapGet("/deployment/allocations/{id}", ListAllocationsAsync).Describe(() => DeploymentDocs.Allocations);
        group.MapMethods("/deployment/promote/{id}", PutOrPost, PromoteAsync).Describe(() => DeploymentDocs.Promote);
        group.MapMethods("/deployment/fail/{id}", PutOrPost, FailAsync).Describe(() => DeploymentDocs.Fail);
        group.MapMethods("/deployment/pause/{id}", PutOrPost, PauseAsync).Describe(() => DeploymentDocs.Pause);
        group.MapMethods("/deployment/unblock/{id}", PutOrPost, UnblockAsync).Describe(() => DeploymentDocs.Unblock);
    }

    private static async Task<Response> ListAsync(ReadRequest request, DeploymentReadService deployments) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await deployments.ListAsync(request.CreationList, request.Options, request.Aborted)
            : error;

    private static async Task<Response> FindAsync(string id, ReadRequest request, DeploymentReadService deployments) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? Response.Find(await deployments.FindAsync(id, request.Options, request.Aborted), DeploymentErrors.NotFound)
            : error;

    private static async Task<Response> ListAllocationsAsync(
        string id, ReadRequest request, DeploymentReadService deployments, DeploymentHealth health) =>
        request.Authorize(
            Permission.Namespace(health.NamespaceOf(id) ?? request.Namespace, NamespaceCapability.ReadJob),
            out var error)
            ? await deployments.AllocationsAsync(id, request.Options, request.Aborted)
            : error;

    private static Task<Response> PromoteAsync(string id, WriteRequest request, DeploymentHealth health, DeploymentActions actions) =>
        ActAsync(
            id,
            request,
            DeploymentActionRequest.Promote,
            NamespaceCapability.PromoteDeployment,
            body => actions.PromoteAsync(body.DeploymentID, body.All ? null : body.Groups ?? []),
            health);

    private static Task<Response> PauseAsync(string id, WriteRequest request, DeploymentHealth health, DeploymentActions actions) =>
        ActAsync(
            id,
            request,
            DeploymentActionRequest.Pause,
            NamespaceCapability.PauseDeployment,
            body => actions.PauseAsync(body.DeploymentID, body.IsPaused),
            health);

    private static Task<Response> UnblockAsync(string id, WriteRequest request, DeploymentHealth health, DeploymentActions actions) =>
        ActAsync(
            id,
            request,
            DeploymentActionRequest.Unblock,
            NamespaceCapability.UnblockDeployment,
            body => actions.UnblockAsync(body.DeploymentID),
            health);

    private static async Task<Response> ActAsync(
        string id,
        WriteRequest request,
        GoObject<DeploymentActionRequest> form,
        NamespaceCapability capability,
        Func<DeploymentActionRequest, Task<Outcome<DeploymentUpdateResponse>>> act,
        DeploymentHealth health)
    {
        if (!(await request.ReadBodyAsync(form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.DeploymentID.Length == 0 || body.DeploymentID != id)
        {
            return body.DeploymentID.Length == 0 ? DeploymentErrors.NoId : DeploymentErrors.PathMismatch;
        }

        return Authorize(id, request, capability, health, out error)
            ? Response.Written(await act(body), static response => response.Index)
            : error;
    }

    /// <summary>Nomad: this request needs no body.</summary>
    private static async Task<Response> FailAsync(string id, WriteRequest request, DeploymentHealth health, DeploymentActions actions) =>
        Authorize(id, request, NamespaceCapability.FailDeployment, health, out var error)
            ? Response.Written(await actions.FailAsync(id), static response => response.Index)
            : error;

    private static bool Authorize(
        string id,
        WriteRequest request,
        NamespaceCapability capability,
        DeploymentHealth health,
        [NotNullWhen(false)] out ApiError? error) =>
        request.Authorize(
            Permission.OneInNamespace(health.NamespaceOf(id) ?? request.Namespace, NamespaceCapability.SubmitJob | capability),
            out error);

    private static async Task<Response> SetHealthAsync(string id, WriteRequest request, DeploymentHealth health)
    {
        if (!(await request.ReadBodyAsync(DeploymentAllocHealthRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.DeploymentID.Length == 0)
        {
            return DeploymentErrors.NoId;
        }

        if (body.DeploymentID != id)
        {
            return DeploymentErrors.PathMismatch;
        }

        if (body is { HealthyAllocationIDs: null or [], UnhealthyAllocationIDs: null or [] })
        {
            return DeploymentErrors.NoAllocations;
        }

        return Authorize(id, request, NamespaceCapability.SetAllocHealthDeployment, health, out error)
            ? Response.Written(await health.SetAsync(body), static response => response.Index)
            : error;
    }
}
