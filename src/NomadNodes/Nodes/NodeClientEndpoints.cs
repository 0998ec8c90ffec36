using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The endpoints that Nomad forwards to a node's client. See https://developer.hashicorp.com/nomad/api-docs/client.</summary>
internal sealed class NodeClientEndpoints(NodeClientServices clients)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/client/stats", ReadStats, () => NodeClientDocs.Stats, anyMethod: true).WithMetadata(CrossOrigin.Reads);
        map.Read("/v1/client/gc", CollectGarbage, () => NodeClientDocs.Gc, anyMethod: true);
        map.Read("/v1/client/metadata", ReadMetadata, () => NodeClientDocs.Metadata).WithMetadata(CrossOrigin.Reads);
        map.Write("/v1/client/metadata", [HttpMethods.Post], SetMetadataAsync, () => NodeClientDocs.SetMetadata);
        map.Read("/v1/client/identity", ReadIdentity, () => NodeClientDocs.Identity).WithMetadata(CrossOrigin.Reads);
        map.Write("/v1/client/identity/renew", RenewIdentityAsync, () => NodeClientDocs.RenewIdentity).WithMetadata(CrossOrigin.Reads);
        map.Read("/v1/client/allocation/{id}/stats", ReadAllocationStats, () => NodeClientDocs.AllocationStats)
            .WithMetadata(CrossOrigin.Reads);
        map.RejectOtherMethods("/v1/client/allocation/{id}", ClientErrors.ResourceNotFound);
        map.Write("/v1/acl/identity/client-introduction-token", IntroduceAsync, () => NodeClientDocs.Introduce);
    }

    private Response ReadStats(ReadRequest request) =>
        FindNode(request, Permission.NodeRead, ClientErrors.NodeMissing, unknownStatus: 404).Succeeded(out var node, out var error)
            ? Response.Json(clients.Host.Of(node))
            : error;

    /// <summary>Simulated clients keep nothing, so there is nothing to collect.</summary>
    private Response CollectGarbage(ReadRequest request) =>
        FindNode(request, Permission.NodeWrite, ClientErrors.NodeMissing).Succeeded(out _, out var error) ? Response.Empty : error;

    private Response ReadMetadata(ReadRequest request) =>
        FindNode(request, Permission.NodeRead, ClientErrors.NodeMissing).Succeeded(out var node, out var error)
            ? Response.Json(clients.Metadata.Of(node))
            : error;

    private async ValueTask<Response> SetMetadataAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(NodeMetaRequest.Form)).Succeeded(out var body, out var error)
            || !FindNode(request, Permission.NodeWrite, ClientErrors.NodeMissing, body.NodeID).Succeeded(out var node, out error)
            || (error = NodeMetadata.Validate(body.Meta)) is not null)
        {
            return error;
        }

        return (await clients.Metadata.ApplyAsync(node, body.Meta!)).Succeeded(out var metadata, out error)
            ? Response.Json(metadata)
            : error;
    }

    private Response ReadIdentity(ReadRequest request) =>
        FindNode(request, Permission.NodeRead, ClientErrors.NodeMissingForIdentity).Succeeded(out var node, out var error)
            ? Response.Json(clients.Tokens.IdentityOf(node))
            : error;

    /// <summary>Identities are generated when they are read, so there is nothing to renew. Nomad: the body can be absent.</summary>
    private async ValueTask<Response> RenewIdentityAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(NodeIdentityRequest.Form)).Succeeded(out var body, out var error)
            && error != RequestErrors.EmptyBody)
        {
            return error;
        }

        return FindNode(request, Permission.NodeWrite, ClientErrors.NodeMissingForIdentity, body?.NodeID ?? "").Succeeded(out _, out error)
            ? Response.Json("{}"u8.ToArray())
            : error;
    }

    private Response ReadAllocationStats(ReadRequest request)
    {
        if (!request.Authenticate(out _, out var error)
            || !clients.Finder.FindAllocation(request.Id).Succeeded(out var alloc, out error)
            || !request.Require(Permission.Namespace(alloc.Namespace, NamespaceCapability.ReadJob), out error))
        {
            return error;
        }

        return Response.Json(clients.Allocations.Of(alloc));
    }

    private async ValueTask<Response> IntroduceAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(IntroductionRequest.Form)).Succeeded(out var body, out var error)
            || !body.ReadTtl().Succeeded(out var ttl, out error)
            || !request.Authorize(Permission.NodeWrite, out error))
        {
            return error;
        }

        return Response.Json(clients.Tokens.Introduce(ttl, body.NodeName, body.NodePool));
    }

    /// <summary>
    /// Finds the node that a request refers to. Nomad: the node in the query takes precedence over the node in the body. Without both, the
    /// request refers to the agent's local client. If the agent has no local client, that error comes before a missing permission. An
    /// unknown node comes after it.
    /// </summary>
    private Outcome<Node> FindNode(
        EndpointRequest request, in Permission permission, ApiError missing, string idInBody = "", int unknownStatus = 500)
    {
        var id = request.Query.Get("node_id") is { Length: > 0 } named ? named
            : idInBody.Length > 0 ? idInBody : clients.Finder.LocalClientId;
        if (id.Length == 0)
        {
            return missing;
        }

        return request.Authorize(permission, out var error) ? clients.Finder.Find(id, unknownStatus) : error;
    }
}

/// <summary>The features of the simulated clients of nodes.</summary>
internal sealed record NodeClientServices(
    NodeClientFinder Finder, HostStats Host, AllocationStats Allocations, NodeMetadata Metadata, NodeTokens Tokens);

/// <summary>A request to change the metadata of a client. Null removes a key.</summary>
internal sealed class NodeMetaRequest
{
    public static readonly GoObject<NodeMetaRequest> Form = new GoObject<NodeMetaRequest>("structs.NodeMetaApplyRequest")
        .String("NodeID", (r, v) => r.NodeID = v)
        .Member("Meta", GoKinds.Map(GoKinds.Pointer(GoKinds.String)), r => r.Meta, (r, v) => r.Meta = v);

    public string NodeID { get; set; } = "";

    public Dictionary<string, string?>? Meta { get; set; }
}

/// <summary>The body of a request to renew the identity of a node.</summary>
internal sealed class NodeIdentityRequest
{
    public static readonly GoObject<NodeIdentityRequest> Form =
        new GoObject<NodeIdentityRequest>("structs.NodeIdentityRenewReq").String("NodeID", (r, v) => r.NodeID = v);

    public string NodeID { get; set; } = "";
}

/// <summary>The API document of the endpoints of clients.</summary>
internal static class NodeClientDocs
{
    private const string Id = "f7476465-4d6e-c0de-26d0-e383c49be941";

    public static readonly EndpointDoc Stats = Of(
        "Read the resource usage of a node's machine",
        "Simulated: the sum of what the node's allocations request, and a value that changes with the clock. Every method is accepted.",
        """{"Memory": {"Total": 8589934592, "Available": 7730941132, "Used": 858993460, "Free": 3865470566}, "CPU": [], "DiskStats": [], "AllocDirStats": {}, "DeviceStats": [], "Uptime": 600, "Timestamp": 1795311890585302414, "CPUTicksConsumed": 240.5}""",
        404);

    public static readonly EndpointDoc Gc = Of(
        "Collect garbage on a node", "Simulated clients keep no garbage, so nothing happens. Every method is accepted.", "", 500);

    public static readonly EndpointDoc Metadata = Of(
        "Read a node's metadata",
        "The effective values, the values that were set at run time, and the values in the client's configuration.",
        """{"Meta": {"rack": "r1"}, "Dynamic": {"rack": "r1"}, "Static": {}}""",
        500);

    public static readonly EndpointDoc SetMetadata = Metadata with
    {
        Summary = "Change a node's metadata",
        Description =
            "The node registers again with the effective values. Values that were set at run time survive a restart of the server.",
        Body = new("Null removes a key.", new Example("""{"Meta": {"rack": "r1", "old": null}}""", typeof(NodeMetaRequest))),
        Responses =
        [
            .. Metadata.Responses,
            CommonDocs.Error("Meta is missing", ClientErrors.MetaMissing),
            CommonDocs.Error("A key is not a valid identifier", ClientErrors.MetaKeyInvalid("a b")),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Identity = Of(
        "Read the claims of a node's identity", "The identity is generated for each request.",
        """{"Claims": {"aud": "nomadproject.io", "exp": 1795398475.0, "iat": 1795312075.0, "jti": "f7476465-4d6e-c0de-26d0-e383c49be941", "nbf": 1795312075.0, "nomad_node_datacenter": "dc1", "nomad_node_id": "f7476465-4d6e-c0de-26d0-e383c49be941", "nomad_node_pool": "default", "sub": "node:global:default:f7476465-4d6e-c0de-26d0-e383c49be941:default"}}""",
        500);

    public static readonly EndpointDoc RenewIdentity = Identity with
    {
        Summary = "Renew a node's identity",
        Description = "Identities are generated for each request, so nothing happens.",
        Body = new(
            "The node, if the query does not contain it.",
            new Example($$"""{"NodeID": "{{Id}}"}""", typeof(NodeIdentityRequest)),
            Required: false),
        Responses = [new ResponseDoc(200, "Done.", ResponseDoc.Json, "{}"), .. Identity.Responses.Skip(1)],
    };

    public static readonly EndpointDoc AllocationStats = new("Read the resource usage of an allocation")
    {
        Description = "Simulated: about half of the resources that the tasks request.",
        Parameters = [ParameterDoc.Path("id", "The allocation's ID, in full.", Id)],
        Responses =
        [
            new ResponseDoc(
                200,
                "The resource usage.",
                ResponseDoc.Json,
                """{"ResourceUsage": {"MemoryStats": {"RSS": 33554432}, "CpuStats": {"TotalTicks": 50.5}}, "Tasks": {}, "Timestamp": 1795311890585302414}"""),
            CommonDocs.Error("The allocation does not exist", ClientErrors.UnknownAllocation(Id)),
            CommonDocs.Error("The server cannot connect to the client", ClientErrors.NoPath),
        ],
    };

    public static readonly EndpointDoc Introduce = new("Create a token with which a client can join")
    {
        Description = "The token is signed with the cluster's key. Clients of this server do not need one.",
        Body = new(
            "TTL is a number of nanoseconds or a Go duration. The default is 5m, and the maximum is 30m.",
            new Example("""{"TTL": "10m", "NodeName": "web-1", "NodePool": "gpu"}""", typeof(IntroductionRequest))),
        Responses =
        [
            new ResponseDoc(
                200, "The token.", ResponseDoc.Json, """{"JWT": "eyJhbGciOiJSUzI1NiJ9.eyJhdWQiOiJub21hZHByb2plY3QuaW8ifQ.c2ln"}"""),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static EndpointDoc Of(string summary, string description, Example example, int unknown) => new(summary)
    {
        Description = description,
        Parameters =
        [
            ParameterDoc.Text(
                "node_id",
                "The full ID of the node. The default is the agent's local client, if it has one (Client:Enabled).",
                Id),
        ],
        Responses =
        [
            new ResponseDoc(200, "The request succeeded.", example.Json.Length == 0 ? "" : ResponseDoc.Json, example),
            CommonDocs.Error("The request does not name a node, and the agent has no local client", ClientErrors.NodeMissing),
            CommonDocs.Error("The ID is not valid", NodeErrors.LookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("The node does not exist", ClientErrors.UnknownNode(unknown, Id)),
            CommonDocs.Error("The server cannot connect to the client", ClientErrors.NoPath),
        ],
    };
}

/// <summary>The body of a request for a token with which a client can join the cluster.</summary>
internal sealed class IntroductionRequest
{
    public static readonly GoObject<IntroductionRequest> Form =
        new GoObject<IntroductionRequest>("structs.ACLCreateClientIntroductionTokenRequest")
            .Member("TTL", GoKinds.Any, r => r.TTL, (r, v) => r.TTL = v)
            .String("NodeName", (r, v) => r.NodeName = v)
            .String("NodePool", (r, v) => r.NodePool = v);

    /// <summary>A number or a text, as read by <see cref="AnyKind"/>.</summary>
    public object? TTL { get; set; }

    public string NodeName { get; set; } = "";

    public string NodePool { get; set; } = "";

    /// <summary>Reads the TTL in nanoseconds. A number is a number of nanoseconds, and a text is a Go duration.</summary>
    public Outcome<long> ReadTtl()
    {
        if (TTL is double number)
        {
            return number is >= 0 and < long.MaxValue ? (long)number : 0L;
        }

        if (TTL is not string { Length: > 0 } text)
        {
            return 0L;
        }

        return GoDuration.TryParse(text, out var ttl, out var error) ? ttl : RequestErrors.UnreadableBody(error);
    }
}
