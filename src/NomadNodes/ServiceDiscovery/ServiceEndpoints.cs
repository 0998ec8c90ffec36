using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.ServiceDiscovery;

/// <summary>
/// The endpoints of services that are registered with Nomad. See https://developer.hashicorp.com/nomad/api-docs/services.
/// </summary>
internal static class ServiceEndpoints
{
    public static void MapServices(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Services");
        group.MapGet("/services", ListAsync).Describe(() => ServiceDocs.List);
        group.MapGet("/service/{id}", FindAsync).Describe(() => ServiceDocs.Find);
        group.MapGet("/job/{id}/services", ListOfJobAsync).Describe(() => ServiceDocs.OfJob);
        group.MapGet("/allocation/{id}/services", ListOfAllocationAsync).Describe(() => ServiceDocs.OfAllocation);
    }

    private static async Task<Response> ListAsync(ReadRequest request, ServiceReads services)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        var ns = request.Namespace;
        if (!caller.Permissions.Allow(Permission.Namespace(ns, NamespaceCapability.ReadJob)))
        {
            // Nomad: a list of all namespaces is open to every caller; without a permission in any, the table is not read.
            return ns == Permission.AllNamespaces ? Response.Read(0, "[]"u8.ToArray()) : AclErrors.PermissionDenied;
        }

        var options = request.Options;
        return await services.ListNamesAsync(
            one => ns == Permission.AllNamespaces ? options.Shows(one, NamespaceCapability.ReadJob) : one == ns,
            options,
            request.Aborted);
    }

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, ServiceReads services)
    {
        if ((id.Length == 0 ? ServiceErrors.MissingName : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        return request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await services.ListAsync(new JobKey(request.Namespace, id), PageOf(request), request.Options, request.Aborted)
            : error;
    }

    private static async Task<Response> ListOfJobAsync(string id, ReadRequest request, ServiceReads services)
    {
        if (!request.Authorize(NamespaceCapability.ReadJob, out var error))
        {
            return error;
        }

        var job = new JobKey(request.Namespace, id);
        return services.HasJob(job)
            ? await services.ListOfJobAsync(job, PageOf(request), request.Options, request.Aborted)
            : Response.Find(0, null, JobErrors.NotFound);
    }

    private static async Task<Response> ListOfAllocationAsync(string id, ReadRequest request, ServiceReads services) =>
        request.Authorize(
            Permission.Namespace(services.NamespaceOfAllocation(id) ?? request.Namespace, NamespaceCapability.ReadJob),
            out var error)
            ? await services.ListOfAllocationAsync(id, PageOf(request), request.Options, request.Aborted)
            : error;

    private static InstancePage PageOf(ReadRequest request) => new(request.Filter, request.List);
}
