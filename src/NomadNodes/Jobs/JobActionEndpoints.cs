using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that evaluate jobs and mark them as stable. See https://developer.hashicorp.com/nomad/api-docs/jobs.</summary>
internal static class JobActionEndpoints
{
    public static void MapJobActions(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Jobs");
        group.MapMethods("/job/{id}/evaluate", PutOrPost, EvaluateAsync).Describe(() => JobActionDocs.Evaluate);
        group.MapMethods("/job/{id}/stable", PutOrPost, SetStableAsync).Describe(() => JobActionDocs.SetStable);
    }

    private static async Task<Response> EvaluateAsync(string id, WriteRequest request, JobActions jobs)
    {
        if (!(await ReadEvaluateAsync(id, request)).Succeeded(out var body, out var error)
            || !request.Authorize(
                Permission.OneInNamespace(request.Namespace, NamespaceCapability.SubmitJob | NamespaceCapability.EvaluateJob),
                out error))
        {
            return error;
        }

        return Response.Written(
            await jobs.EvaluateAsync(request.Namespace, body.JobID, body.EvalOptions.ForceReschedule),
            static response => response.Index);
    }

    /// <summary>Nomad: the body is optional.</summary>
    private static async ValueTask<Outcome<JobEvaluateRequest>> ReadEvaluateAsync(string id, WriteRequest request)
    {
        if (request.Context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            return new JobEvaluateRequest { JobID = id };
        }

        if (!(await request.ReadBodyAsync(JobEvaluateRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        return body.JobID.Length == 0 ? JobErrors.NoEvaluatedId : body.JobID != id ? JobErrors.EvaluatedMismatch : body;
    }

    private static async Task<Response> SetStableAsync(string id, WriteRequest request, JobActions jobs)
    {
        if (!(await request.ReadBodyAsync(JobStabilityRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.JobID.Length == 0 || body.JobID != id)
        {
            return body.JobID.Length == 0 ? JobErrors.NoStableId : JobErrors.OtherId;
        }

        if (!request.Authorize(
            Permission.OneInNamespace(request.Namespace, NamespaceCapability.SubmitJob | NamespaceCapability.StableJob),
            out error)
            || !(await jobs.SetStableAsync(request.Namespace, body.JobID, body.JobVersion, body.Stable))
                .Succeeded(out var index, out error))
        {
            return error;
        }

        return Response.Written<StableResponse>(new StableResponse(index), static response => response.Index);
    }

    private sealed record StableResponse(ulong Index) : IWireForm
    {
        public void WriteTo(GoWriter w)
        {
            w.BeginObject();
            w.Member("Index"u8, Index);
            w.EndObject();
        }
    }
}
