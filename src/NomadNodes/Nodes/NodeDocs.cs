using NomadNodes.Http;
using NomadNodes.Jobs;

namespace NomadNodes.Nodes;

/// <summary>The API document of the endpoints of nodes.</summary>
internal static class NodeDocs
{
    public const string ReadRule = """`node { policy = "read" }`""";

    private const string WriteRule = """`node { policy = "write" }`""";

    public static readonly IReadOnlyList<ParameterDoc> Fields =
    [
        ParameterDoc.Switch("resources", "Include NodeResources and ReservedResources.", "true"),
        ParameterDoc.Switch("os", "Include Attributes, with only the key os.name.", "true"),
    ];

    public static readonly EndpointDoc List = new("List nodes")
    {
        Description = "The stubs of all nodes, ordered by ID. With index, the request waits for the next change of a node, "
            + "or of a node with the prefix.",
        Acl = $"{ReadRule}, which covers the nodes of all pools.",
        Parameters =
        [
            ParameterDoc.Text(
                "prefix",
                "The beginning of the node ID. The number of hexadecimal digits must be even. Hyphens are ignored.",
                "f7476465"),
            .. Fields, .. CommonDocs.Page,
        ],
        Responses =
        [
            ResponseDoc.Read("The nodes.", NodeExamples.NodeList, HeaderDoc.NextToken),
            CommonDocs.Error(
                "resources or os is not a boolean",
                NodeErrors.BadListField("Failed to parse value of \"os\" (x) as a bool: …")),
            CommonDocs.Error("The prefix is not valid", NodeErrors.LookupFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Find = new("Read a node")
    {
        Description = "The whole node without its secret. With index, the request waits for a change of this node.",
        Acl = $"{ReadRule}.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.Read("The node.", NodeExamples.Node),
            CommonDocs.Error("The node does not exist", NodeErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            .. LookupErrors,
        ],
    };

    public static readonly EndpointDoc Allocations = new("List a node's allocations")
    {
        Description = "The allocations of all nodes whose ID begins with the string in the path, which is not validated. "
            + "They are ordered by node, then allocations that have not ended come first, then by ID. Empty fields are left out.",
        Acl = $"{ReadRule}. The list has only the allocations of namespaces in which the token has `read-job`.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.Read("The allocations.", JobExamples.Allocation.AsList()),
            CommonDocs.Error("The ID is empty", NodeErrors.MissingId),
        ],
    };

    public static ParameterDoc Id => ParameterDoc.Path("id", "The full ID of the node, in any letter case.", NodeExamples.NodeId);

    public static IReadOnlyList<ResponseDoc> LookupErrors =>
    [
        CommonDocs.Error("The ID is not valid", NodeErrors.LookupFailed("UUID must be 36 characters")),
        CommonDocs.Error("The ID is empty", NodeErrors.MissingId),
    ];

    public static readonly EndpointDoc Eligibility = new("Set a node's scheduling eligibility")
    {
        Description = "If the node already has the value, nothing is written, and the index is 0.",
        Acl = $"{WriteRule}.",
        Parameters = [Id],
        Body = new BodyDoc(
            "`eligible` or `ineligible`. A NodeID that is not empty takes precedence over the path.",
            new Example("""{"Eligibility": "ineligible"}""", typeof(EligibilityRequest))),
        Responses =
        [
            ResponseDoc.Written("The eligibility was set. NodeModifyIndex is always 0.", NodeExamples.EligibilityResponse),
            CommonDocs.Error("The value is not valid", NodeErrors.InvalidEligibility("foo")),
            CommonDocs.Error("The node is draining", NodeErrors.EligibleWhileDraining),
            CommonDocs.Error("The body contains a NodeEvent", NodeErrors.EventNotAllowed),
            .. WriteErrors, .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Drain = new("Start, change or cancel the drain of a node")
    {
        Description = "With a DrainSpec, the drain starts or its settings change. Without one, the drain is cancelled. "
            + "Every request is a write. The drain of a node without allocations to move completes at once (Simulation:DrainDelay), "
            + "and the node stays ineligible.",
        Acl = $"{WriteRule}. Except in Nomad 1.7, a node can also drain itself, with its secret as the token.",
        Parameters = [Id],
        Body = new BodyDoc(
            "DrainSpec.Deadline is in nanoseconds: 0 means no deadline, and a negative value forces the drain. "
                + "MarkEligible has an effect only without a DrainSpec. Meta is stored in the node's LastDrain.",
            new Example(
                """{"DrainSpec": {"Deadline": 3600000000000, "IgnoreSystemJobs": false}, "MarkEligible": false, "Meta": {"message": "maintenance"}}""",
                typeof(DrainRequest))),
        Responses = [ResponseDoc.Written("Done.", NodeExamples.DrainResponse), .. WriteErrors, .. CommonDocs.BodyErrors],
    };

    public static readonly EndpointDoc Evaluate = new("Evaluate a node")
    {
        Description = "Creates evaluations for the jobs that concern the node. Without such jobs, nothing is written, and the index is 0. "
            + "The body is not read.",
        Acl = $"{WriteRule}.",
        Parameters = [Id],
        Responses = [ResponseDoc.Written("Done.", NodeExamples.EvaluateResponse), .. WriteErrors],
    };

    public static readonly EndpointDoc Purge = new("Purge a node")
    {
        Description = "Removes the node. The body is not read.",
        Acl = $"{WriteRule}.",
        // Another node of the demo cluster, so that the other examples still work afterwards.
        Parameters = [Id with { Example = "abaa34b7-d591-3d84-a515-1a06648a93d3" }],
        Responses = [ResponseDoc.Written("Done.", NodeExamples.PurgeResponse), .. WriteErrors],
    };

    private static IReadOnlyList<ResponseDoc> WriteErrors =>
    [
        CommonDocs.Error("The node does not exist", NodeErrors.NotFoundByWrite),
        CommonDocs.Error("The ID is not valid", NodeErrors.LookupFailed("UUID must be 36 characters")),
    ];
}
