using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Nodes;

/// <summary>The endpoints of nodes. See https://developer.hashicorp.com/nomad/api-docs/nodes.</summary>
internal static class NodeEndpoints
{
    public static void MapNodes(this RouteGroupBuilder v1)
    {
        v1.MapGet("/nodes", ListAsync).WithTags("Nodes").Describe(() => NodeDocs.List);

        var node = v1.MapGroup("/node/{id}").WithTags("Nodes");
        node.MapGet("", Find).Describe(() => NodeDocs.Find);
        node.MapGet("/allocations", ListAllocationsAsync).Describe(() => NodeDocs.Allocations);
        node.MapMethods("/evaluate", PutOrPost, EvaluateAsync).Describe(() => NodeDocs.Evaluate);
        node.MapMethods("/drain", PutOrPost, DrainAsync).Describe(() => NodeDocs.Drain);
        node.MapMethods("/eligibility", PutOrPost, SetEligibilityAsync).Describe(() => NodeDocs.Eligibility);
        node.MapMethods("/purge", PutOrPost, PurgeAsync).Describe(() => NodeDocs.Purge);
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

    private static async Task<Response> ListAsync(ReadRequest request, NodeReadService nodes)
    {
        if (!ReadListRequest(request).Succeeded(out var list, out var error) || !request.Authorize(Permission.NodeRead, out error))
        {
            return error;
        }

        return await nodes.ListAsync(list, request.Options, request.Aborted);
    }

    /// <summary>Nomad: an ID that is not a valid UUID is rejected before a missing permission.</summary>
    private static Response Find(string id, ReadRequest request, NodeReadService nodes)
    {
        if (!request.Authenticate(out _, out var error)
            || (request.Version.Has(VersionRules.PermissionIsCheckedBeforeNodeId) && !request.Require(Permission.NodeRead, out error))
            || !NodeReadService.TryParseId(id, out var key, out error)
            || !request.Require(Permission.NodeRead, out error))
        {
            return error;
        }

        return Response.Find(nodes.FindAsync(key, request.Options, request.Aborted), NodeErrors.NotFound);
    }

    private static async Task<Response> ListAllocationsAsync(string id, ReadRequest request, NodeReadService nodes) =>
        request.Authorize(Permission.NodeRead, out var error)
            ? await nodes.AllocationsAsync(id, request.Options, request.Aborted)
            : error;

    /// <summary>Nomad: a NodeID in the body takes precedence over the path.</summary>
    private static async Task<Response> SetEligibilityAsync(string id, WriteRequest request, NodeWriteService writes)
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

        var nodeId = body.NodeID.Length > 0 ? body.NodeID : id;
        if (nodeId.Length == 0)
        {
            return NodeErrors.MissingIdForEligibility;
        }

        if (body.NodeEvent is not null)
        {
            return NodeErrors.EventNotAllowed;
        }

        return Response.Written(
            await writes.SetEligibilityAsync(nodeId, body.Eligibility),
            static response => response.Index);
    }

    /// <summary>Nomad: a node can drain itself.</summary>
    private static async Task<Response> DrainAsync(string id, WriteRequest request, NodeWriteService writes)
    {
        if (!(await request.ReadBodyAsync(DrainRequest.Form)).Succeeded(out var body, out var error)
            || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        var isItself = caller.Node is { } node
            && node.ID.Equals(id, StringComparison.OrdinalIgnoreCase)
            && !request.Version.Has(VersionRules.NodeCannotDrainItself);
        if (!isItself && !request.Require(Permission.NodeWrite, out error))
        {
            return error;
        }

        var identity = caller.Identity.Length > 0 || request.Version.Has(VersionRules.DrainAccessorIsBare)
            ? caller.Identity
            : DrainMetadata.AccessorWithoutToken;
        var spec = body.DrainSpec is { } sent ? new DrainSpec(sent.Deadline, sent.IgnoreSystemJobs) : null;
        return Response.Written(
            await writes.DrainAsync(id, new DrainChange(spec, body.MarkEligible, body.Meta, identity)),
            static response => response.Index);
    }

    /// <summary>Nomad: the body is not read.</summary>
    private static async Task<Response> EvaluateAsync(string id, WriteRequest request, NodeWriteService writes) =>
        request.Authorize(Permission.NodeWrite, out var error)
            ? Response.WrittenIn(request.Version, await writes.EvaluateAsync(id), static response => response.Index)
            : error;

    /// <summary>Nomad: the body is not read.</summary>
    private static async Task<Response> PurgeAsync(string id, WriteRequest request, NodeWriteService writes) =>
        request.Authorize(Permission.NodeWrite, out var error)
            ? Response.WrittenIn(request.Version, await writes.PurgeAsync(id), static response => response.Index)
            : error;
}
