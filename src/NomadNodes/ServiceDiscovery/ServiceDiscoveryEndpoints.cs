using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.ServiceDiscovery;

/// <summary>
/// The endpoints of services that are registered with Nomad. See https://developer.hashicorp.com/nomad/api-docs/services.
/// </summary>
internal static class ServiceDiscoveryEndpoints
{
    private const NamespaceCapability Deleting = NamespaceCapability.SubmitJob | NamespaceCapability.DeleteServiceRegistration;

    public static void MapServices(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Services");
        group.MapGet("/services", ListAsync).Describe(() => ServiceDocs.List);
        group.MapGet("/service/{id}", FindAsync).Describe(() => ServiceDocs.Find);
        group.MapDelete("/service/{id}", DeleteAsync).Describe(() => ServiceDocs.Delete);
        group.MapGet("/job/{id}/services", ListOfJobAsync).Describe(() => ServiceDocs.OfJob);
        group.MapGet("/allocation/{id}/services", ListOfAllocationAsync).Describe(() => ServiceDocs.OfAllocation);
    }

    private static async Task<Response> ListAsync(ReadRequest request, ServiceDiscoveryReadService services, BlockingQuery blocking)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        var ns = request.Namespace;
        if (!caller.Permissions.Allow(Permission.Namespace(ns, NamespaceCapability.ReadJob)))
        {
            // Nomad: a list of all namespaces is open to every caller; without a permission in any, the table is not read.
            return ns == Permission.AllNamespaces
                ? await EmptyList.ReadAsync(request, blocking, static () => 0)
                : AclErrors.PermissionDenied;
        }

        var options = request.Options;
        return await services.ListNamesAsync(
            one => ns == Permission.AllNamespaces ? options.Shows(one, NamespaceCapability.ReadJob) : one == ns,
            options,
            request.Aborted);
    }

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, ServiceDiscoveryReadService services)
    {
        var error = id.Split('/') switch
        {
            [""] => ServiceErrors.MissingName,
            [_] => request.ParameterError,
            [_, _] => RequestErrors.InvalidMethod,
            _ => ServiceErrors.InvalidPath,
        };
        ServiceChoice? choice = null;
        if (error is not null
            || !request.Authorize(NamespaceCapability.ReadJob, out error)
            || (request.Query.Get("choose") is { Length: > 0 } text && !ServiceChoice.Parse(text).Succeeded(out choice, out error)))
        {
            return error;
        }

        var page = new InstancePage(request.Filter, request.List, choice);
        return await services.ListAsync(new JobKey(request.Namespace, id), page, request.Options, request.Aborted);
    }

    /// <param name="id">The name of the service and the ID of the instance. Nomad: the name is ignored.</param>
    private static async Task<Response> DeleteAsync(string id, WriteRequest request, ServiceDiscoveryWriteService services)
    {
        var parts = id.Split('/');
        var error = parts switch
        {
            [_] => RequestErrors.InvalidMethod,
            [_, ""] => ServiceErrors.MissingId,
            [_, _] => null,
            _ => ServiceErrors.InvalidPath,
        };
        return error is null && request.Authorize(Permission.OneInNamespace(request.Namespace, Deleting), out error)
            ? Response.Written(await services.DeleteAsync(request.Namespace, parts[1]))
            : error;
    }

    private static async Task<Response> ListOfJobAsync(string id, ReadRequest request, ServiceDiscoveryReadService services) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? ResponseOf(await services.ListOfJobAsync(new JobKey(request.Namespace, id), request.Options, request.Aborted))
            : error;

    private static async Task<Response> ListOfAllocationAsync(string id, ReadRequest request, ServiceDiscoveryReadService services) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? ResponseOf(await services.ListOfAllocationAsync(request.Namespace, id, request.Options, request.Aborted))
            : error;

    /// <summary>Nomad: the response for an unknown job or allocation has the headers of a read.</summary>
    private static Response ResponseOf(Outcome<ListResult> list) =>
        !list.Succeeded(out _, out var error) && error.Status == StatusCodes.Status404NotFound ? Response.Find(0, null, error) : list;
}
