using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.NodePools;

/// <summary>The API document of the endpoints of node pools.</summary>
internal static class NodePoolDocs
{
    public static readonly EndpointDoc List = new("List node pools")
    {
        Description = "All node pools, ordered by name. The index is the index of the table, at least 1. "
            + "A pool that the registration of a node creates does not change it.",
        Acl = $"No permission is needed, but the list has only the pools for which the token has {Rule("read")}.",
        Parameters = [ParameterDoc.Text("prefix", "The beginning of the pool name.", "prod"), .. CommonDocs.Page],
        Responses = [ResponseDoc.Read("The pools.", NodeExamples.PoolList, HeaderDoc.NextToken), .. CommonDocs.PageErrors],
    };

    public static readonly EndpointDoc Find = new("Read a node pool")
    {
        Acl = $"{Rule("read")}.",
        Parameters = [Name],
        Responses =
        [
            ResponseDoc.Read("The pool.", NodeExamples.Pool),
            CommonDocs.Error("The pool does not exist", NodePoolErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Nodes = new("List a pool's nodes")
    {
        Description = "The stubs of the pool's nodes, ordered by ID. The pool `all` contains every node. "
            + "For a pool that does not exist, the list is empty and the index is 0.",
        Acl = $"{Rule("read")} and {NodeDocs.ReadRule}.",
        Parameters = [Name, .. NodeDocs.Fields, .. CommonDocs.Page],
        Responses =
        [
            ResponseDoc.Read("The nodes.", NodeExamples.NodeList, HeaderDoc.NextToken),
            CommonDocs.Error("The request has a prefix", NodePoolErrors.PrefixNotAllowed),
            CommonDocs.Error(
                "resources or os is not a boolean",
                NodeErrors.BadListField("Failed to parse value of \"os\" (x) as a bool: …")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Jobs = new("List a pool's jobs")
    {
        Description = "The stubs of the jobs in the pool, ordered by namespace and ID. "
            + "For a pool that does not exist, the list is empty and the index is 0.",
        Acl = $"{Rule("read")}. The list has only the jobs of namespaces in which the token has `list-jobs`.",
        Parameters = [Name, JobDocs.Meta, .. CommonDocs.Page, CommonDocs.Namespaces],
        Responses =
        [
            ResponseDoc.Read("The jobs.", JobExamples.JobList, HeaderDoc.NextToken),
            CommonDocs.Error("The request has a prefix", NodePoolErrors.PrefixNotAllowed),
            CommonDocs.Error("meta is not a boolean", ListErrors.BadBool("Failed to parse value of \"meta\" (x) as a bool: …")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Upsert = new("Create or replace a node pool")
    {
        Description = "An existing pool is replaced completely. Every successful request is a write.",
        Acl = $"{Rule("write")}.",
        Body = Body,
        Responses = UpsertResponses,
    };

    public static readonly EndpointDoc UpsertNamed = new("Create or replace a node pool by name")
    {
        Description = "Like PUT /v1/node/pools. The Name in the body must match the path.",
        Acl = $"{Rule("write")}.",
        Parameters = [NewName],
        Body = Body,
        Responses = [.. UpsertResponses, CommonDocs.Error("The body contains another name", NodePoolErrors.PathMismatch)],
    };

    public static readonly EndpointDoc Delete = new("Delete a node pool")
    {
        Description = "A pool that has nodes, or jobs that are not dead, cannot be deleted.",
        Acl = $"{Rule("delete")}. The policy `write` includes this capability.",
        Parameters = [NewName],
        Responses =
        [
            ResponseDoc.WrittenEmpty("Done."),
            CommonDocs.Error("The name is empty", NodePoolErrors.EmptyName),
            CommonDocs.Error(
                "The pool has jobs or nodes",
                NodePoolErrors.InUse([NodePoolErrors.HasJobs("prod-eng", "global"), NodePoolErrors.HasNodes("prod-eng", "global")])),
            CommonDocs.Error("The pool does not exist", NodePoolErrors.MissingOnDelete("nope")),
            CommonDocs.Error("The pool is built-in", NodePoolErrors.BuiltInDeleted("default")),
        ],
    };

    private static ParameterDoc Name => ParameterDoc.Path("id", "The name of the pool. It is case-sensitive.", "prod-eng");

    private static ParameterDoc NewName => Name with { Example = "staging" };

    private static BodyDoc Body => new(
        "NodeIdentityTTL is a Go duration or a number of nanoseconds. The default is 24h. "
            + "The community edition rejects SchedulerConfiguration. The server sets Hash and the indexes.",
        new Example(
            """{"Name": "staging", "Description": "Tests before a release", "Meta": {"env": "staging"}, "SchedulerConfiguration": {"SchedulerAlgorithm": "spread"}, "NodeIdentityTTL": "24h"}""",
            typeof(NodePoolRequest)));

    private static IReadOnlyList<ResponseDoc> UpsertResponses =>
    [
        ResponseDoc.WrittenEmpty("Done."),
        CommonDocs.Error("The pool is not valid", NodePoolErrors.Invalid("a b", [NodePoolErrors.InvalidName("a b")])),
        CommonDocs.Error("The pool is built-in", NodePoolErrors.BuiltInModified("default")),
        CommonDocs.Error("The edition does not support SchedulerConfiguration", NodePoolErrors.Unlicensed),
        .. CommonDocs.BodyErrors,
    ];

    private static string Rule(string capability) => $$"""`node_pool "NAME" { capabilities = ["{{capability}}"] }`""";
}
