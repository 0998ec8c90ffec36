using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that scale jobs. See https://developer.hashicorp.com/nomad/api-docs/scaling-policies.</summary>
internal static class ScalingEndpoints
{
    // Nomad: the permission to list and to read jobs is as good.
    private const NamespaceCapability Jobs = NamespaceCapability.ListJobs | NamespaceCapability.ReadJob;

    public static void MapScaling(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Scaling");
        group.MapGet("/scaling/policies", ListAsync).Describe(() => ScalingDocs.List);
        group.MapGet("/scaling/policy/{id}", FindAsync).Describe(() => ScalingDocs.Find);
        group.MapGet("/job/{id}/scale", StatusAsync).Describe(() => ScalingDocs.Status);
        group.MapMethods("/job/{id}/scale", PutOrPost, ScaleAsync).Describe(() => ScalingDocs.Scale);
    }

    private static async Task<Response> ListAsync(ReadRequest request, ScalingReadService reads, BlockingQuery blocking)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        var ns = request.Namespace;
        if (!CanRead(caller.Permissions, ns, NamespaceCapability.ListScalingPolicies))
        {
            // Nomad: a list of all namespaces is open to every caller; without a permission in any, the table is not read.
            return ns == Permission.AllNamespaces
                ? await EmptyList.ReadAsync(request, blocking, static () => 0)
                : AclErrors.PermissionDenied;
        }

        var (prefix, job, type) = (request.Prefix, request.Query.Get("job"), request.Query.Get("type"));
        var isOfAll = ns == Permission.AllNamespaces;
        return await reads.ListPoliciesAsync(
            isOfAll ? IsWantedAmongAll : IsWanted, isByJob: !isOfAll && prefix.Length == 0, request.Options, request.Aborted);

        // Nomad: a list of all namespaces ignores the job.
        bool IsWantedAmongAll(ScalingPolicy policy) =>
            CanRead(caller.Permissions, policy.Namespace, NamespaceCapability.ListScalingPolicies)
            && policy.ID.StartsWith(prefix, StringComparison.Ordinal)
            && policy.Type.StartsWith(type, StringComparison.Ordinal);

        // Nomad: a prefix overrides the other parameters. The type is a prefix, unless a job is given.
        bool IsWanted(ScalingPolicy policy) => policy.Namespace == ns && (
            prefix.Length > 0 ? policy.ID.StartsWith(prefix, StringComparison.Ordinal)
            : job.Length > 0 ? policy.JobID == job && (type.Length == 0 || policy.Type == type)
            : policy.Type.StartsWith(type, StringComparison.Ordinal));
    }

    private static async Task<Response> FindAsync(string id, ReadRequest request, ScalingReadService reads)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        return CanRead(caller.Permissions, reads.NamespaceOfPolicy(id) ?? request.Namespace, NamespaceCapability.ReadScalingPolicy)
            ? Response.Find(await reads.FindPolicyAsync(id, request.Options, request.Aborted), ScalingErrors.PolicyNotFound)
            : AclErrors.PermissionDenied;
    }

    private static async Task<Response> StatusAsync(string id, ReadRequest request, ScalingReadService reads) =>
        request.Authorize(
            Permission.OneInNamespace(request.Namespace, NamespaceCapability.ReadJob | NamespaceCapability.ReadJobScaling),
            out var error)
            ? Response.Find(await reads.FindScaleAsync(request.Namespace, id, request.Options, request.Aborted), JobErrors.NotFound)
            : error;

    private static async Task<Response> ScaleAsync(string id, WriteRequest request, JobScaling scaling)
    {
        if (!(await request.ReadBodyAsync(JobScaleRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Target?.GetValueOrDefault("Job") is { Length: > 0 } job && job != id)
        {
            return ScalingErrors.JobMismatch;
        }

        if (body.Target?.GetValueOrDefault("Namespace") is { Length: > 0 } ns && ns != request.Namespace)
        {
            return ScalingErrors.NamespaceMismatch;
        }

        if (!request.Authorize(
            Permission.OneInNamespace(request.Namespace, NamespaceCapability.ScaleJob | NamespaceCapability.SubmitJob),
            out error))
        {
            return error;
        }

        return Response.Written(
            await scaling.ScaleAsync(request.Namespace, id, body, request.Allows(Permission.Management)),
            static response => response.Index);
    }

    private static bool CanRead(Permissions permissions, string ns, NamespaceCapability capability) =>
        permissions.Allow(Permission.Namespace(ns, capability)) || permissions.Allow(Permission.Namespace(ns, Jobs));
}
