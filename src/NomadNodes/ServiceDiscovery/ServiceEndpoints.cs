using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.ServiceDiscovery;

/// <summary>
/// The endpoints of services that are registered with Nomad. See https://developer.hashicorp.com/nomad/api-docs/services.
/// </summary>
internal sealed class ServiceEndpoints(ServiceReads services)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/services", ListAsync, () => ServiceDocs.List);
        map.Read("/v1/service/{id}", ReadName, FindAsync, () => ServiceDocs.Find);
        map.Read("/v1/job/{id}/services", ListOfJobAsync, () => ServiceDocs.OfJob);
        map.Read("/v1/allocation/{id}/services", ListOfAllocationAsync, () => ServiceDocs.OfAllocation);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request)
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

    private static Outcome<string> ReadName(HttpContext context) =>
        RouteId.Of(context) is { Length: > 0 } name ? name : ServiceErrors.MissingName;

    private async ValueTask<Response> FindAsync(ReadRequest request, string name) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await services.ListAsync(new JobKey(request.Namespace, name), PageOf(request), request.Options, request.Aborted)
            : error;

    private async ValueTask<Response> ListOfJobAsync(ReadRequest request)
    {
        if (!request.Authorize(NamespaceCapability.ReadJob, out var error))
        {
            return error;
        }

        var job = new JobKey(request.Namespace, request.Id);
        return services.HasJob(job)
            ? await services.ListOfJobAsync(job, PageOf(request), request.Options, request.Aborted)
            : Response.Find(0, null, JobErrors.NotFound);
    }

    private async ValueTask<Response> ListOfAllocationAsync(ReadRequest request) =>
        request.Authorize(
            Permission.Namespace(services.NamespaceOfAllocation(request.Id) ?? request.Namespace, NamespaceCapability.ReadJob),
            out var error)
            ? await services.ListOfAllocationAsync(request.Id, PageOf(request), request.Options, request.Aborted)
            : error;

    private static InstancePage PageOf(ReadRequest request) => new(request.Filter, request.List);
}

/// <summary>The errors of the endpoints of services.</summary>
internal static class ServiceErrors
{
    public static readonly ApiError MissingName = new(400, "missing service name");
}

/// <summary>The API document of the endpoints of services.</summary>
internal static class ServiceDocs
{
    private const string Instance = """{"ID": "_nomad-task-a4dc2d5e-8b07-cf24-4a3b-ab760c944089-group-g-web-http", "ServiceName": "web", "Namespace": "default", "NodeID": "05a1b2c3-1111-4aaa-8bbb-000000000001", "Datacenter": "dc1", "JobID": "web", "AllocID": "a4dc2d5e-8b07-cf24-4a3b-ab760c944089", "Tags": ["blue"], "Address": "10.0.0.1", "Port": 8080, "CreateIndex": 13, "ModifyIndex": 13}""";

    private static readonly Example Instances = new($"[{Instance}]", typeof(ServiceRegistration));

    public static readonly EndpointDoc List = new("List services")
    {
        Description = "The names and tags of the services that simulated clients have registered with Nomad: "
            + "those of running allocations with the provider nomad.",
        Parameters = [CommonDocs.Namespaces],
        Responses =
        [
            ResponseDoc.Read(
                "The services by namespace.",
                """[{"Namespace": "default", "Services": [{"ServiceName": "web", "Tags": ["blue"]}]}]"""),
        ],
    };

    public static readonly EndpointDoc Find = Of(
        "List the instances of a service", ParameterDoc.Path("id", "The name of the service.", "web"));

    public static readonly EndpointDoc OfJob = Of(
        "List the services of a job",
        ParameterDoc.Path("id", "The job's ID; it can contain slashes.", "web"),
        CommonDocs.Error("The job does not exist", JobErrors.NotFound) with { Headers = HeaderDoc.ReadMeta });

    public static readonly EndpointDoc OfAllocation = Of(
        "List the services of an allocation",
        ParameterDoc.Path("id", "The allocation's ID.", JobExamples.AllocationId));

    private static EndpointDoc Of(string summary, ParameterDoc id, params ResponseDoc[] errors) => new(summary)
    {
        Description = "The instances by ID, each with its address and port.",
        Parameters = [id, .. CommonDocs.Page, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The instances.", Instances, HeaderDoc.NextToken), .. errors, .. CommonDocs.PageErrors],
    };
}
