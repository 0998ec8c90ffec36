using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Allocations;

/// <summary>The endpoints of allocations. See https://developer.hashicorp.com/nomad/api-docs/allocations.</summary>
internal static class AllocationEndpoints
{
    public static void MapAllocations(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Allocations");
        group.MapGet("/allocations", ListAsync).Describe(() => AllocationDocs.List);
        group.MapGet("/allocation/{id}", FindAsync).Describe(() => AllocationDocs.Find);
        group.MapMethods("/allocation/{id}/stop", PutOrPost, StopAsync).Describe(() => AllocationDocs.Stop);
    }

    /// <summary>Nomad: resources is read before task_states. The default of task_states is true.</summary>
    private static async Task<Response> ListAsync(ReadRequest request, AllocationReadService allocations)
    {
        if (!request.TryReadBool("resources", out var resources, out var error)
            || !request.TryReadBool("task_states", out var states, out error)
            || !request.Authorize(NamespaceCapability.ReadJob, out error))
        {
            return error;
        }

        var withStates = states || request.Query.Get("task_states").Length == 0;
        var fields = (resources ? AllocListFields.Resources : 0) | (withStates ? AllocListFields.TaskStates : 0);
        return await allocations.ListAsync(request.CreationList, fields, request.Options, request.Aborted);
    }

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AllocationReadService allocations)
    {
        if ((id.Contains('/') ? AllocationErrors.NoSuchAction : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        // Nomad: the secret of a node can read each allocation, also one of another node.
        var options = caller.Node is null ? request.Options : request.Options with { Permissions = null };
        return Response.Find(await allocations.FindAsync(id, options, request.Aborted), AllocationErrors.NotFound);
    }

    private static async Task<Response> StopAsync(string id, WriteRequest request, AllocationStops stops)
    {
        if (request.Query.ReadBool("no_shutdown_delay", out var noShutdownDelay) is { } reason)
        {
            return ListErrors.BadBool(reason);
        }

        if (request.Query.ReadBool("reschedule", out var reschedule) is { } other)
        {
            return ListErrors.BadBool(other);
        }

        var ns = stops.NamespaceOf(id) ?? request.Namespace;
        return request.Authorize(Permission.Namespace(ns, NamespaceCapability.AllocLifecycle), out var error)
            ? Response.Written(await stops.StopAsync(id, noShutdownDelay, reschedule), static response => response.Index)
            : error;
    }
}
