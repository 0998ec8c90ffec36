using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The endpoints of nodes. See https://developer.hashicorp.com/nomad/api-docs/nodes.</summary>
internal sealed class NodeEndpoints(NodeReads nodes, NodeWrites writes)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/nodes", ListAsync, () => NodeDocs.List);
        map.Read("/v1/node/{id}", Find, () => NodeDocs.Find);
        map.Read("/v1/node/{id}/allocations", ListAllocationsAsync, () => NodeDocs.Allocations);
        map.Write("/v1/node/{id}/evaluate", request => UpdateAsync(request, writes.EvaluateAsync), () => NodeDocs.Evaluate);
        map.Write("/v1/node/{id}/drain", DrainAsync, () => NodeDocs.Drain);
        map.Write("/v1/node/{id}/eligibility", SetEligibilityAsync, () => NodeDocs.Eligibility);
        map.Write("/v1/node/{id}/purge", request => UpdateAsync(request, writes.PurgeAsync), () => NodeDocs.Purge);
    }

    /// <summary>Reads the parameters that all lists of nodes have. Nomad: resources is read before os.</summary>
    public static Outcome<NodeListRequest> ReadListRequest(ReadRequest request)
    {
        if (request.Query.ReadBool("resources", out var resources) is { } resourcesError)
        {
            return NodeErrors.BadListField(resourcesError);
        }

        if (request.Query.ReadBool("os", out var os) is { } osError)
        {
            return NodeErrors.BadListField(osError);
        }

        var fields = (resources ? NodeListFields.Resources : 0) | (os ? NodeListFields.OS : 0);
        return new NodeListRequest(request.Prefix, request.Filter, fields, request.List);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request)
    {
        if (!ReadListRequest(request).Succeeded(out var list, out var error) || !request.Authorize(Permission.NodeRead, out error))
        {
            return error;
        }

        return await nodes.ListAsync(list, request.Options, request.Aborted);
    }

    /// <summary>Nomad: an ID that is not a valid UUID is rejected before a missing permission.</summary>
    private Response Find(ReadRequest request)
    {
        if (!request.Authenticate(out _, out var error)
            || !NodeReads.TryParseId(request.Id, out var id, out error)
            || !request.Require(Permission.NodeRead, out error))
        {
            return error;
        }

        return Response.Find(nodes.FindAsync(id, request.Options, request.Aborted), NodeErrors.NotFound);
    }

    private async ValueTask<Response> ListAllocationsAsync(ReadRequest request) =>
        request.Authorize(Permission.NodeRead, out var error)
            ? await nodes.AllocationsAsync(request.Id, request.Options, request.Aborted)
            : error;

    /// <summary>Nomad: a NodeID in the body takes precedence over the path.</summary>
    private async ValueTask<Response> SetEligibilityAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(EligibilityRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        request.CompleteFrom(body.WriteRequest.Region, body.WriteRequest.AuthToken);
        if (!request.Authorize(Permission.NodeWrite, out error))
        {
            return error;
        }

        var id = body.NodeID.Length > 0 ? body.NodeID : request.Id;
        if (id.Length == 0)
        {
            return NodeErrors.MissingIdForEligibility;
        }

        if (body.NodeEvent is not null)
        {
            return NodeErrors.EventNotAllowed;
        }

        return Response.Written(await writes.SetEligibilityAsync(id, body.Eligibility), static response => response.Index);
    }

    /// <summary>Nomad: a node can drain itself.</summary>
    private async ValueTask<Response> DrainAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(DrainRequest.Form)).Succeeded(out var body, out var error)
            || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        var isItself = caller.Node is { } node && node.ID.Equals(request.Id, StringComparison.OrdinalIgnoreCase);
        if (!isItself && !request.Require(Permission.NodeWrite, out error))
        {
            return error;
        }

        // Nomad: a caller without a token is identified by the name in the TLS certificate, which is empty here, and the IP address.
        var identity = caller.Identity.Length > 0 ? caller.Identity : $":{request.Context.Connection.RemoteIpAddress}";
        var spec = body.DrainSpec is { } sent ? new DrainSpec(sent.Deadline, sent.IgnoreSystemJobs) : null;
        return Response.Written(
            await writes.DrainAsync(request.Id, new DrainChange(spec, body.MarkEligible, body.Meta, identity)),
            static response => response.Index);
    }

    /// <summary>Nomad: the body of these requests is not read.</summary>
    private static async ValueTask<Response> UpdateAsync(WriteRequest request, Func<string, Task<Outcome<NodeUpdateResponse>>> update) =>
        request.Authorize(Permission.NodeWrite, out var error)
            ? Response.Written(await update(request.Id), static response => response.Index)
            : error;
}

/// <summary>The API document of the endpoints of nodes.</summary>
internal static class NodeDocs
{
    public static readonly IReadOnlyList<ParameterDoc> Fields =
    [
        ParameterDoc.Switch("resources", "Include NodeResources and ReservedResources.", "true"),
        ParameterDoc.Switch("os", "Include Attributes, with only the key os.name.", "true"),
    ];

    public static readonly EndpointDoc List = new("List nodes")
    {
        Description = "The stubs of all nodes, ordered by ID. With index, the request waits for the next change of a node, "
            + "or of a node with the prefix.",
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
        Description = "The allocations of all nodes whose ID begins with the text in the path, which is not validated. "
            + "They are ordered by node, then allocations that have not ended come first, then by ID. Empty members are left out.",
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
            + "Every request is a write. The drain of a node without allocations to move completes automatically (Simulation:DrainDelay), "
            + "and the node stays ineligible.",
        Parameters = [Id],
        Body = new BodyDoc(
            "DrainSpec.Deadline is in nanoseconds: 0 means no deadline, and a negative value stops all allocations at once. "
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
        Parameters = [Id],
        Responses = [ResponseDoc.Written("Done.", NodeExamples.EvaluateResponse), .. WriteErrors],
    };

    public static readonly EndpointDoc Purge = new("Purge a node")
    {
        Description = "Removes the node. The body is not read.",
        Parameters = [Id],
        Responses = [ResponseDoc.Written("Done.", NodeExamples.PurgeResponse), .. WriteErrors],
    };

    private static IReadOnlyList<ResponseDoc> WriteErrors =>
    [
        CommonDocs.Error("The node does not exist", NodeErrors.NotFoundByWrite),
        CommonDocs.Error("The ID is not valid", NodeErrors.LookupFailed("UUID must be 36 characters")),
    ];
}
