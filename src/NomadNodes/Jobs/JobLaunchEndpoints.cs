using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that launch parameterized and periodic jobs.</summary>
internal static class JobLaunchEndpoints
{
    private const NamespaceCapability Forcing =
        NamespaceCapability.SubmitJob | NamespaceCapability.DispatchJob | NamespaceCapability.ForcePeriodicJob;

    public static void MapJobLaunches(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Jobs");
        group.MapMethods("/job/{id}/dispatch", PutOrPost, DispatchAsync).Describe(() => JobLaunchDocs.Dispatch);
        group.MapMethods("/job/{id}/dispatch/payload", PutOrPost, DispatchPayloadAsync).Describe(() => JobLaunchDocs.DispatchPayload);
        group.MapMethods("/job/{id}/periodic/force", PutOrPost, ForceAsync).Describe(() => JobLaunchDocs.Force);
    }

    private static async Task<Response> DispatchAsync(string id, WriteRequest request, JobDispatches dispatches)
    {
        if (!(await request.ReadBodyAsync(JobDispatchRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        return body.JobID.Length > 0 && body.JobID != id ? JobErrors.OtherId : await LaunchAsync(id, body, request, dispatches);
    }

    private static async Task<Response> DispatchPayloadAsync(string id, WriteRequest request, JobDispatches dispatches) =>
        await LaunchAsync(id, JobDispatchRequest.OfPayload(await RequestBody.ReadBytesAsync(request.Context)), request, dispatches);

    private static async Task<Response> LaunchAsync(string id, JobDispatchRequest body, WriteRequest request, JobDispatches dispatches) =>
        request.Authorize(Permission.Namespace(request.Namespace, NamespaceCapability.DispatchJob), out var error)
            ? Response.Written(
                await dispatches.DispatchAsync(
                    new JobKey(request.Namespace, id),
                    body,
                    request.IdempotencyToken,
                    request.Allows(Permission.Management)), static response => response.Index)
            : error;

    private static async Task<Response> ForceAsync(string id, WriteRequest request, PeriodicLaunches launches) =>
        request.Authorize(Permission.OneInNamespace(request.Namespace, Forcing), out var error)
            ? Response.Written(await launches.ForceAsync(new JobKey(request.Namespace, id)), static response => response.Index)
            : error;
}
