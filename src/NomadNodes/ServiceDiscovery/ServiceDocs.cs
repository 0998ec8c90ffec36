using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.ServiceDiscovery;

/// <summary>The API document of the endpoints of services.</summary>
internal static class ServiceDocs
{
    private const string Instance = """{"ID": "_nomad-task-a4dc2d5e-8b07-cf24-4a3b-ab760c944089-group-g-web-http", "ServiceName": "web", "Namespace": "default", "NodeID": "05a1b2c3-1111-4aaa-8bbb-000000000001", "Datacenter": "dc1", "JobID": "web", "AllocID": "a4dc2d5e-8b07-cf24-4a3b-ab760c944089", "Tags": ["blue"], "Address": "10.0.0.1", "Port": 8080, "CreateIndex": 13, "ModifyIndex": 13}""";

    private static readonly Example Instances = new($"[{Instance}]", typeof(ServiceRegistration));

    public static readonly EndpointDoc List = new("List services")
    {
        Description = "The names and tags of the services that simulated clients have registered with Nomad: those of running allocations "
            + "with the provider nomad. The list has no pages.",
        Parameters = [CommonDocs.Namespaces],
        Responses =
        [
            ResponseDoc.Read(
                "The services by namespace.",
                """[{"Namespace": "default", "Services": [{"ServiceName": "web", "Tags": ["blue"]}]}]"""),
        ],
    };

    public static readonly EndpointDoc Find = new("List the instances of a service")
    {
        Description = "The instances by ID, each with its address and port.",
        Parameters =
        [
            ParameterDoc.Path("id", "The name of the service.", "web"),
            .. CommonDocs.Page,
            CommonDocs.Namespace,
            ParameterDoc.Text(
                "choose",
                "A number and a key. The same key selects the same instances, up to this number. A real server selects other ones.",
                "2|cart"),
        ],
        Responses =
        [
            ResponseDoc.Read("The instances.", Instances, HeaderDoc.NextToken),
            CommonDocs.Error("choose is not valid", ServiceErrors.BadChoice),
            CommonDocs.Error("The name contains a slash", RequestErrors.InvalidMethod),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete an instance of a service")
    {
        Parameters =
        [
            ParameterDoc.Path(
                "id",
                "The name of the service, a slash, and the ID of the instance.",
                "web/_nomad-task-a4dc2d5e-8b07-cf24-4a3b-ab760c944089-group-g-web-http"),
            CommonDocs.Namespace,
        ],
        Responses =
        [
            ResponseDoc.WrittenEmpty("The instance was deleted."),
            CommonDocs.Error("The path has no slash after the name", RequestErrors.InvalidMethod),
            CommonDocs.Error("The ID is empty", ServiceErrors.MissingId),
            CommonDocs.Error("The instance does not exist", ServiceErrors.NotFoundOnDelete),
        ],
    };

    public static readonly EndpointDoc OfJob = Of(
        "List the services of a job",
        ParameterDoc.Path("id", "The job's ID; it can contain slashes.", "web"),
        CommonDocs.Error("The job does not exist", JobErrors.NotFound) with { Headers = HeaderDoc.ReadMeta });

    public static readonly EndpointDoc OfAllocation = Of(
        "List the services of an allocation",
        ParameterDoc.Path("id", "The allocation's ID.", JobExamples.AllocationId),
        CommonDocs.Error("The namespace has no such allocation", ServiceErrors.AllocationNotFound) with { Headers = HeaderDoc.ReadMeta },
        CommonDocs.Error("The ID is not a UUID", ServiceErrors.AllocationLookupFailed("UUID must be 36 characters")));

    private static EndpointDoc Of(string summary, ParameterDoc id, params ResponseDoc[] errors) => new(summary)
    {
        Description = "The instances by ID, each with its address and port. The list has no filter and no pages.",
        Parameters = [id, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The instances.", Instances), .. errors],
    };
}
