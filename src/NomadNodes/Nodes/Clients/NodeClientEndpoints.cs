using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Nodes;

/// <summary>The endpoints that Nomad forwards to a node's client. See https://developer.hashicorp.com/nomad/api-docs/client.</summary>
internal static class NodeClientEndpoints
{
    public static void MapNodeClients(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Clients");
        group.Map("/client/stats", ReadStats).WithMetadata(CrossOrigin.Reads).Describe(() => NodeClientDocs.Stats);
        group.Map("/client/gc", CollectGarbage).Describe(() => NodeClientDocs.Gc);
        group.MapGet("/client/metadata", ReadMetadata).WithMetadata(CrossOrigin.Reads).Describe(() => NodeClientDocs.Metadata);
        group.MapPost("/client/metadata", SetMetadataAsync).WithMetadata(CrossOrigin.Reads).Describe(() => NodeClientDocs.SetMetadata);
        group.MapGet("/client/identity", ReadIdentity).WithMetadata(CrossOrigin.Reads).Describe(() => NodeClientDocs.Identity);
        group.MapMethods("/client/identity/renew", PutOrPost, RenewIdentityAsync)
            .WithMetadata(CrossOrigin.Reads)
            .Describe(() => NodeClientDocs.RenewIdentity);
        group.MapGet("/client/allocation/{id}/stats", ReadAllocationStats)
            .WithMetadata(CrossOrigin.Reads)
            .Describe(() => NodeClientDocs.AllocationStats);
        group.MapGet("/client/allocation/{id}/checks", ReadChecks).WithMetadata(CrossOrigin.Reads).Describe(() => NodeClientDocs.Checks);
        group.MapGet("/allocation/{id}/checks", ReadChecks).Describe(() => NodeClientDocs.Checks);
        group.Map("/client/allocation/{id}", Response () => ClientErrors.ResourceNotFound);
        group.MapMethods("/acl/identity/client-introduction-token", PutOrPost, IntroduceAsync).Describe(() => NodeClientDocs.Introduce);
    }

    /// <summary>Gets the node whose agent has received a request, or null for the server's own agent.</summary>
    public static Node? Receiver(this EndpointRequest request, NodeClientFinder finder) =>
        finder.NodeAt(request.Context.Connection.LocalIpAddress);

    /// <summary>Finds the allocation of a request to a client. The caller needs one of the capabilities in its namespace.</summary>
    public static Outcome<Allocation> ReachAllocation(
        this EndpointRequest request, NodeClientFinder finder, string id, NamespaceCapability capabilities)
    {
        var receiver = request.Receiver(finder);
        return request.Authenticate(out _, out var error)
            && finder.FindAllocation(id, receiver).Succeeded(out var alloc, out error)
            && (IsForwarded(alloc.NodeID, receiver, finder) || request.RequireAclToken(out error))
            && request.Require(Permission.OneInNamespace(alloc.Namespace, capabilities), out error)
            && request.RequireAclToken(out error)
                ? alloc
                : error;
    }

    /// <summary>Nomad: a server checks the permission before it forwards a request. Only then does the client check the token.</summary>
    private static bool IsForwarded(string nodeId, Node? receiver, NodeClientFinder finder) =>
        nodeId != (receiver?.ID ?? finder.LocalClientId);

    private static Response ReadStats(ReadRequest request, NodeClientFinder finder, HostStats hostStats) =>
        FindNode(request, finder, Permission.NodeRead, ClientErrors.NodeMissing, unknownStatus: 404).Succeeded(out var node, out var error)
            ? Response.Json(hostStats.Of(node))
            : error;

    /// <summary>Simulated clients keep nothing, so there is nothing to collect.</summary>
    private static Response CollectGarbage(ReadRequest request, NodeClientFinder finder) =>
        FindNode(request, finder, Permission.NodeWrite, ClientErrors.NodeMissing).Succeeded(out _, out var error) ? Response.Empty : error;

    private static Response ReadMetadata(ReadRequest request, NodeClientFinder finder, NodeMetadata metadata) =>
        FindNode(request, finder, Permission.NodeRead, ClientErrors.NodeMissing).Succeeded(out var node, out var error)
            ? Response.Json(metadata.Of(node))
            : error;

    private static async Task<Response> SetMetadataAsync(WriteRequest request, NodeClientFinder finder, NodeMetadata metadata)
    {
        if (!(await request.ReadBodyAsync(NodeMetaRequest.Form)).Succeeded(out var body, out var error)
            || !FindNode(request, finder, Permission.NodeWrite, ClientErrors.NodeMissing, body.NodeID).Succeeded(out var node, out error)
            || (error = NodeMetadata.Validate(body.Meta)) is not null)
        {
            return error;
        }

        var isOfTest = request.Context.Request.IsUnseen();
        return (await metadata.ApplyAsync(node, body.Meta!, isOfTest)).Succeeded(out var applied, out error)
            ? Response.Json(applied)
            : error;
    }

    private static Response ReadIdentity(ReadRequest request, NodeClientFinder finder, NodeTokens tokens) =>
        FindNode(request, finder, Permission.NodeRead, ClientErrors.NodeMissingForIdentity).Succeeded(out var node, out var error)
            ? Response.Json(tokens.IdentityOf(node))
            : error;

    /// <summary>Identities are generated when they are read, so there is nothing to renew. Nomad: the body can be absent.</summary>
    private static async Task<Response> RenewIdentityAsync(WriteRequest request, NodeClientFinder finder)
    {
        if (!(await request.ReadBodyAsync(NodeIdentityRequest.Form)).Succeeded(out var body, out var error)
            && error != RequestErrors.EmptyBody)
        {
            return error;
        }

        return FindNode(request, finder, Permission.NodeWrite, ClientErrors.NodeMissingForIdentity, body?.NodeID ?? "")
            .Succeeded(out _, out error)
            ? Response.Json("{}"u8.ToArray())
            : error;
    }

    private static Response ReadAllocationStats(string id, ReadRequest request, NodeClientFinder finder, AllocationStats allocationStats) =>
        request.ReachAllocation(finder, id, NamespaceCapability.ReadJob).Succeeded(out var alloc, out var error)
            ? Response.Json(allocationStats.Of(alloc, request.Query.Get("task")))
            : error;

    /// <summary>Simulated clients do not run checks, so only an allocation without any has a true result.</summary>
    private static Response ReadChecks(string id, ReadRequest request, NodeClientFinder finder, RequestCounters counters)
    {
        if (!request.ReachAllocation(finder, id, NamespaceCapability.ReadJob).Succeeded(out var alloc, out var error))
        {
            return error;
        }

        var services = (alloc.Group?.Tasks ?? []).SelectMany(task => task.Services ?? []).Concat(alloc.Group?.Services ?? []);
        return services.Any(service => service is { Provider: Service.Nomad, Checks.Count: > 0 })
            ? counters.Refuse(request.Context, "the results of health checks")
            : Response.Json("null"u8.ToArray());
    }

    private static async Task<Response> IntroduceAsync(WriteRequest request, NodeTokens tokens)
    {
        if (!(await request.ReadBodyAsync(IntroductionRequest.Form)).Succeeded(out var body, out var error)
            || !body.ReadTtl().Succeeded(out var ttl, out error)
            || !request.Authorize(Permission.NodeWrite, out error))
        {
            return error;
        }

        return Response.Json(tokens.Introduce(ttl, body.NodeName, body.NodePool));
    }

    /// <summary>
    /// Finds the node that a request refers to. Nomad: the node in the query takes precedence over the node in the body. Without both, the
    /// request refers to the client of the agent that has received it. If the agent has no client, that error comes before a missing
    /// permission. An unknown node comes after it.
    /// </summary>
    private static Outcome<Node> FindNode(
        EndpointRequest request,
        NodeClientFinder finder,
        in Permission permission,
        ApiError missing,
        string idInBody = "",
        int unknownStatus = 500)
    {
        var receiver = request.Receiver(finder);
        var id = request.Query.Get("node_id") is { Length: > 0 } named ? named
            : idInBody.Length > 0 ? idInBody : receiver?.ID ?? finder.LocalClientId;
        if (id.Length == 0)
        {
            return missing;
        }

        if ((!IsForwarded(id, receiver, finder) && !request.RequireAclToken(out var error)) || !request.Authorize(permission, out error))
        {
            return error;
        }

        // An agent needs no path from the server to respond for its own node.
        if (id == receiver?.ID)
        {
            return receiver;
        }

        return finder.Find(id, unknownStatus).Succeeded(out var node, out error) && request.RequireAclToken(out error) ? node : error;
    }
}
