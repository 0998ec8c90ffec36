using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints for searches.</summary>
internal static class SearchDocs
{
    public static readonly EndpointDoc Prefix = new("Search by prefix")
    {
        Description = "Finds nodes, allocations, evaluations, deployments and jobs by ID, and node pools and namespaces by name. "
            + "The response contains at most 20 objects of each type. For a prefix with an odd number of characters, "
            + "only the first 20 objects that match without the last character are compared.",
        Parameters = [CommonDocs.Namespaces],
        HasReadParameters = true,
        Body = new("Context is a type of object or all.", """{"Prefix": "f7", "Context": "nodes"}"""),
        Responses =
        [
            ResponseDoc.Read(
                "The objects by type.",
                """{"Matches": {"nodes": ["f7476465-4d6e-c0de-26d0-e383c49be941"]}, "Truncations": {"nodes": false}, "Index": 12, "LastContact": 0, "KnownLeader": true, "NextToken": ""}"""),
            BadContext, .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Fuzzy = new("Search for parts of names")
    {
        Description = "Letter case is ignored. The search compares the first 20 objects of each type. "
            + "A type is truncated only if its 20th object matches and another one follows. "
            + "Jobs are also found by their groups, tasks, services, images, commands and classes. "
            + "Matches near the beginning of a short name come first. Objects without a name are found by the beginning of their ID.",
        Parameters = [CommonDocs.Namespaces],
        HasReadParameters = true,
        Body = new("Context is a type of object or all. Text must have at least two bytes.", """{"Text": "gpu", "Context": "nodes"}"""),
        Responses =
        [
            ResponseDoc.Read(
                "The objects by type.",
                """{"Matches": {"nodes": [{"ID": "web-1", "Scope": ["f7476465-4d6e-c0de-26d0-e383c49be941"]}]}, "Truncations": {"nodes": false}, "Index": 12, "LastContact": 0, "KnownLeader": true, "NextToken": ""}"""),
            CommonDocs.Error("The text is too short", SearchErrors.ShortText(2, 1)),
            BadContext, .. CommonDocs.BodyErrors,
        ],
    };

    private static ResponseDoc BadContext => CommonDocs.Error("The context is unknown", SearchErrors.BadContext(["nodes", "…"], "foo"));
}
