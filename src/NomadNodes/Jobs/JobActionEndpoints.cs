using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that evaluate jobs and mark them as stable. See https://developer.hashicorp.com/nomad/api-docs/jobs.</summary>
internal sealed class JobActionEndpoints(JobActions jobs)
{
    public void Map(EndpointMap map)
    {
        map.Write("/v1/job/{id}/evaluate", EvaluateAsync, () => JobActionDocs.Evaluate);
        map.Write("/v1/job/{id}/stable", SetStableAsync, () => JobActionDocs.SetStable);
    }

    private async ValueTask<Response> EvaluateAsync(WriteRequest request)
    {
        if (!(await ReadEvaluateAsync(request)).Succeeded(out var body, out var error)
            || !request.Authorize(
                Permission.OneInNamespace(request.Namespace, NamespaceCapability.ReadJob | NamespaceCapability.EvaluateJob),
                out error))
        {
            return error;
        }

        return Response.Written(
            await jobs.EvaluateAsync(request.Namespace, body.JobID, body.ForceReschedule),
            static response => response.Index);
    }

    /// <summary>Nomad: the body is optional.</summary>
    private static async ValueTask<Outcome<JobEvaluateRequest>> ReadEvaluateAsync(WriteRequest request)
    {
        if (request.Context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            return new JobEvaluateRequest { JobID = request.Id };
        }

        if (!(await request.ReadBodyAsync(JobEvaluateRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        return body.JobID.Length == 0 ? JobErrors.NoEvaluatedId : body.JobID != request.Id ? JobErrors.EvaluatedMismatch : body;
    }

    private async ValueTask<Response> SetStableAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(JobStabilityRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.JobID.Length == 0 || body.JobID != request.Id)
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

/// <summary>The API document of the endpoints that evaluate jobs and mark them as stable.</summary>
internal static class JobActionDocs
{
    public static readonly EndpointDoc Evaluate = new("Evaluate a job")
    {
        Parameters = [Id, Namespace],
        Body = new(
            "If ForceReschedule is true, failed allocations are replaced at once.",
            new Example("""{"JobID": "web", "EvalOptions": {"ForceReschedule": true}}""", typeof(JobEvaluateRequest)),
            Required: false),
        Responses =
        [
            ResponseDoc.Written("The new evaluation.", JobExamples.RegisterResponse),
            CommonDocs.Error("JobID is missing in the body", JobErrors.NoEvaluatedId),
            CommonDocs.Error("The body contains another JobID", JobErrors.EvaluatedMismatch),
            CommonDocs.Error("The job does not exist", JobErrors.MissingOnEvaluate),
            CommonDocs.Error("The job is periodic", JobErrors.PeriodicEvaluated),
            CommonDocs.Error("The job is parameterized", JobErrors.ParameterizedEvaluated),
        ],
    };

    public static readonly EndpointDoc SetStable = new("Mark a job as stable or not")
    {
        Parameters = [Id, Namespace],
        Body = new(
            "JobVersion is the version to mark.",
            new Example("""{"JobID": "web", "JobVersion": 2, "Stable": true}""", typeof(JobStabilityRequest))),
        Responses =
        [
            ResponseDoc.Written("The index of the write.", """{"Index": 42}"""),
            CommonDocs.Error("JobID is missing in the body", JobErrors.NoStableId),
            CommonDocs.Error("The body contains another JobID", JobErrors.OtherId),
            CommonDocs.Error("The job does not have this version", JobErrors.NoVersion("default", "web", 3)),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job.", "web");

    private static ParameterDoc Namespace => ParameterDoc.Text("namespace", "The namespace of the job.", "default");
}
