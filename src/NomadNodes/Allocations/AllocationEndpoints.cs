using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>The endpoints of allocations. See https://developer.hashicorp.com/nomad/api-docs/allocations.</summary>
internal sealed class AllocationEndpoints(AllocationReads allocations, AllocationStops stops)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/allocations", ListAsync, () => AllocationDocs.List);
        map.Read("/v1/allocation/{id}", ReadId, FindAsync, () => AllocationDocs.Find);
        map.Write("/v1/allocation/{id}/stop", StopAsync, () => AllocationDocs.Stop);
    }

    /// <summary>Nomad: resources is read before task_states. The default of task_states is true.</summary>
    private async ValueTask<Response> ListAsync(ReadRequest request)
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

    private static Outcome<string> ReadId(HttpContext context) =>
        RouteId.Of(context) is var id && id.Contains('/') ? AllocationErrors.NoSuchAction : id;

    private async ValueTask<Response> FindAsync(ReadRequest request, string id) =>
        request.Authenticate(out _, out var error)
            ? Response.Find(await allocations.FindAsync(id, request.Options, request.Aborted), AllocationErrors.NotFound)
            : error;

    private async ValueTask<Response> StopAsync(WriteRequest request)
    {
        if (request.Query.ReadBool("no_shutdown_delay", out var noShutdownDelay) is { } reason)
        {
            return ListErrors.BadBool(reason);
        }

        var ns = stops.NamespaceOf(request.Id) ?? request.Namespace;
        return request.Authorize(Permission.Namespace(ns, NamespaceCapability.AllocLifecycle), out var error)
            ? Response.Written(await stops.StopAsync(request.Id, noShutdownDelay), static response => response.Index)
            : error;
    }
}

/// <summary>The API document of the endpoints of allocations.</summary>
internal static class AllocationDocs
{
    public static readonly EndpointDoc List = new("List allocations")
    {
        Description = "The stubs in the order of their creation or, with a prefix, ordered by ID. "
            + "The token of a page has the form CreateIndex.ID or, with a prefix, ID.",
        Parameters =
        [
            ParameterDoc.Text(
                "prefix",
                "The beginning of the allocation ID. The number of hexadecimal digits must be even. Hyphens are ignored.",
                "5456bd7a"),
            ParameterDoc.Switch("resources", "Include AllocatedResources.", "true"),
            ParameterDoc.Switch("task_states", "Include TaskStates. The default is true.", "false"),
            .. CommonDocs.Page, CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read("The allocations.", JobExamples.AllocationList, HeaderDoc.NextToken),
            CommonDocs.Error(
                "resources or task_states is not a boolean",
                ListErrors.BadBool("Failed to parse value of \"resources\" (x) as a bool: …")),
            CommonDocs.Error("The prefix is not valid", AllocationErrors.LookupFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Stop = new("Stop an allocation")
    {
        Description = "Stops the allocation. The scheduler then replaces it.",
        Parameters =
        [
            ParameterDoc.Path("id", "The allocation's ID, in full.", JobExamples.AllocationId),
            ParameterDoc.Switch("no_shutdown_delay", "Stop the tasks without their shutdown delay.", "true"),
        ],
        Responses =
        [
            ResponseDoc.Written("The evaluation of the job.", """{"EvalID": "922090be-3274-caf8-7245-d4595436a570", "Index": 14}"""),
            CommonDocs.Error("The allocation does not exist", AllocationErrors.NotFoundOnStop),
            CommonDocs.Error("The ID is not a UUID", AllocationErrors.LookupFailed("UUID must be 36 characters")),
        ],
    };

    public static readonly EndpointDoc Find = new("Read an allocation")
    {
        Description = "The whole allocation with the job version that was scheduled. Empty members are left out.",
        Parameters = [ParameterDoc.Path("id", "The full ID of the allocation.", JobExamples.AllocationId)],
        Responses =
        [
            ResponseDoc.Read("The allocation.", JobExamples.Allocation),
            CommonDocs.Error("The allocation does not exist", AllocationErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The ID is not valid", AllocationErrors.LookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("The path contains more text after the ID", AllocationErrors.NoSuchAction),
        ],
    };
}
