using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.NodePools;

/// <summary>The endpoints of node pools. See https://developer.hashicorp.com/nomad/api-docs/node-pools.</summary>
internal static class NodePoolEndpoints
{
    public static void MapNodePools(this RouteGroupBuilder v1)
    {
        var pools = v1.MapGroup("/node/pools").WithTags("Node pools");
        pools.MapGet("", ListAsync).Describe(() => NodePoolDocs.List);
        pools.MapMethods("", PutOrPost, UpsertFromBodyAsync).Describe(() => NodePoolDocs.Upsert);

        var pool = v1.MapGroup("/node/pool/{id}").WithTags("Node pools");
        pool.MapGet("", FindAsync).Describe(() => NodePoolDocs.Find);
        pool.MapMethods("", PutOrPost, UpsertAsync).Describe(() => NodePoolDocs.UpsertNamed);
        pool.MapDelete("", DeleteAsync).Describe(() => NodePoolDocs.Delete);
        pool.MapGet("/nodes", ListNodesAsync).Describe(() => NodePoolDocs.Nodes);
        pool.MapGet("/jobs", ListJobsAsync).Describe(() => NodePoolDocs.Jobs);
    }

    private static async Task<Response> ListAsync(ReadRequest request, NodePoolReadService pools)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        var list = new NodePoolListRequest(request.Prefix, request.Filter, request.List) { Permissions = caller.Permissions };
        return await pools.ListAsync(list, request.Options, request.Aborted);
    }

    private static async Task<Response> FindAsync(string id, ReadRequest request, NodePoolReadService pools) =>
        request.Authorize(Permission.NodePool(id, NodePoolCapability.Read), out var error)
            ? Response.Find(await pools.FindAsync(id, request.Options, request.Aborted), NodePoolErrors.NotFound)
            : error;

    private static async Task<Response> ListNodesAsync(string id, ReadRequest request, NodePoolReadService pools)
    {
        if (!NodeEndpoints.ReadListRequest(request).Succeeded(out var list, out var error))
        {
            return error;
        }

        if (request.Prefix.Length > 0)
        {
            return NodePoolErrors.PrefixNotAllowed;
        }

        return request.Authorize(Permission.NodeRead, Permission.NodePool(id, NodePoolCapability.Read), out error)
            ? await pools.NodesAsync(id, list, request.Options, request.Aborted)
            : error;
    }

    private static async Task<Response> ListJobsAsync(string id, ReadRequest request, NodePoolReadService pools)
    {
        if (request.Prefix.Length > 0)
        {
            return NodePoolErrors.PrefixNotAllowed;
        }

        if (!request.TryReadBool("meta", out var meta, out var error)
            || !request.Authorize(Permission.NodePool(id, NodePoolCapability.Read), out error))
        {
            return error;
        }

        var list = new JobListRequest(request.Namespace, "", request.Filter, meta, request.List);
        return await pools.JobsAsync(id, list, request.Options, request.Aborted);
    }

    private static Task<Response> UpsertFromBodyAsync(WriteRequest request, NodePoolWriteService writes) =>
        UpsertAsync("", request, writes);

    /// <summary>Nomad: a name in the path must match the name in the body, unless it is empty.</summary>
    private static async Task<Response> UpsertAsync(string id, WriteRequest request, NodePoolWriteService writes)
    {
        if (!(await request.ReadBodyAsync(NodePoolRequest.FormIn(request.Version))).Succeeded(out var body, out var error)
            || !RequestedNodePool.Read(body).Succeeded(out var pool, out error))
        {
            return error;
        }

        if (id.Length > 0 && pool.Name != id)
        {
            return NodePoolErrors.PathMismatch;
        }

        return Authorize(request, Permission.NodePool(pool.Name, NodePoolCapability.Write), out error)
            ? Response.Written(await writes.UpsertAsync(pool))
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, NodePoolWriteService writes) =>
        Authorize(request, Permission.NodePool(id, NodePoolCapability.Delete), out var error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;

    private static bool Authorize(WriteRequest request, in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        if (request.Version.Has(VersionRules.PoolWritesIgnoreRegion))
        {
            request.IgnoreRegion();
        }

        return request.AuthorizeInAuthoritativeRegion(permission, out error);
    }
}
