using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Allocations;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Evaluations;

/// <summary>The endpoints of evaluations. See https://developer.hashicorp.com/nomad/api-docs/evaluations.</summary>
internal static class EvaluationEndpoints
{
    public static void MapEvaluations(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Evaluations");
        group.MapGet("/evaluations", ListAsync).Describe(() => EvaluationDocs.List);
        group.MapGet("/evaluations/count", CountAsync).Describe(() => EvaluationDocs.Count);
        group.MapGet("/evaluation/{id}", FindAsync).Describe(() => EvaluationDocs.Find);
        group.MapGet("/evaluation/{id}/allocations", ListAllocationsAsync).Describe(() => EvaluationDocs.Allocations);
        group.MapDelete("/evaluations", DeleteAsync).Describe(() => EvaluationDocs.Delete);
    }

    private static async Task<Response> ListAsync(ReadRequest request, EvaluationReadService evaluations)
    {
        var list = new EvaluationListRequest(request.CreationList, request.Query.Get("status"), request.Query.Get("job"));
        return request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await evaluations.ListAsync(list, request.Options, request.Aborted)
            : error;
    }

    private static async Task<Response> CountAsync(ReadRequest request, EvaluationReadService evaluations)
    {
        if (!request.Authorize(NamespaceCapability.ReadJob, out var error))
        {
            return error;
        }

        var counted = await evaluations.CountAsync(request.Namespace, request.Prefix, request.Filter, request.Options, request.Aborted);
        if (!counted.Succeeded(out var found, out error))
        {
            return error;
        }

        return Response.Read(found.Index, WireBytes.Of(found, static (w, found) =>
        {
            w.BeginObject();
            w.Member("Count"u8, (long)found.Count);
            ReadMeta.Write(w, found.Index);
            w.EndObject();
        }));
    }

    private static async Task<Response> FindAsync(string id, ReadRequest request, EvaluationReadService evaluations)
    {
        if (!request.TryReadBool("related", out var withRelated, out var error)
            || !request.Authorize(NamespaceCapability.ReadJob, out error))
        {
            return error;
        }

        return Response.Find(
            await evaluations.FindAsync(id, withRelated, request.Options, request.Aborted),
            EvaluationErrors.NotFound);
    }

    private static async Task<Response> ListAllocationsAsync(string id, ReadRequest request, AllocationReadService allocations) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await allocations.OfEvaluationAsync(id, request.Options, request.Aborted)
            : error;

    private static async Task<Response> DeleteAsync(WriteRequest request, EvaluationDeletes deletes)
    {
        if (!(await request.ReadBodyAsync(EvalDeleteRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        var hasIds = body.EvalIDs is { Count: > 0 };
        var hasFilter = body.Filter.Length > 0;
        if (hasIds == hasFilter)
        {
            return hasIds ? EvaluationErrors.TwoChoices : EvaluationErrors.NoChoice;
        }

        if (!request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        return Response.Written(
            hasFilter ? await deletes.DeleteAsync(body.Filter, request.Namespace) : await deletes.DeleteAsync(body.EvalIDs!),
            static response => response.Index);
    }
}
