using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>
/// The endpoints that read jobs. Nomad: the ID of a job can contain slashes, and the end of the path selects the data to read. See
/// https://developer.hashicorp.com/nomad/api-docs/jobs.
/// </summary>
internal static class JobEndpoints
{
    public static void MapJobs(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Jobs");
        group.MapGet("/jobs", ListAsync).Describe(() => JobDocs.List);
        group.MapGet("/jobs/statuses", ListStatusesAsync).Describe(() => JobDocs.Statuses);
        group.MapPost("/jobs/statuses", ListStatusesAsync).Describe(() => JobDocs.StatusesOfJobs);
        group.MapGet("/job/{id}", (string id, ReadRequest request, JobReadService jobs) => FindAsync(id, request, jobs.FindAsync))
            .Describe(() => JobDocs.Find);
        group.MapGet("/job/{id}/summary", (string id, ReadRequest request, JobReadService jobs) =>
                FindAsync(id, request, jobs.SummaryAsync))
            .Describe(() => JobDocs.Summary);
        group.MapGet(
                "/job/{id}/allocations",
                (string id, ReadRequest request, JobReadService jobs) => ListOfJobAsync(id, request, jobs.AllocationsAsync))
            .Describe(() => JobDocs.Allocations);
        group.MapGet("/job/{id}/evaluations", ListEvaluationsAsync).Describe(() => JobDocs.Evaluations);
        group.MapGet(
                "/job/{id}/deployments",
                (string id, ReadRequest request, JobReadService jobs) => ListOfJobAsync(id, request, jobs.DeploymentsAsync))
            .Describe(() => JobDocs.Deployments);
        group.MapGet(
                "/job/{id}/deployment",
                (string id, ReadRequest request, JobReadService jobs) => FindAsync(id, request, jobs.LatestDeploymentAsync))
            .Describe(() => JobDocs.Deployment);
        group.MapGet("/job/{id}/actions", ListActions).Describe(() => JobDocs.Actions);
    }

    /// <summary>Nomad: this read does not block, and its index is 0.</summary>
    private static Response ListActions(string id, ReadRequest request, JobReadService jobs) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? Response.WrittenWithMeta(jobs.ActionsOf(request.Namespace, id), static _ => 0)
            : error;

    private static async Task<Response> ListAsync(ReadRequest request, JobReadService jobs)
    {
        if (!request.TryReadBool("meta", out var meta, out var error) || !request.Authorize(NamespaceCapability.ListJobs, out error))
        {
            return error;
        }

        var list = new JobListRequest(request.Namespace, request.Prefix, request.Filter, meta, request.List);
        return await jobs.ListAsync(list, request.Options, request.Aborted);
    }

    /// <summary>Nomad: a GET can have the body of a POST.</summary>
    private static async Task<Response> ListStatusesAsync(ReadRequest request, JobReadService reads)
    {
        if (request.Query.ReadBool("include_children", out var withChildren) is { } reason)
        {
            return JobErrors.BadStatusesParameter(reason);
        }

        JobStatusesRequest? body = null;
        if (request.Context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true })
        {
            if (!(await RequestBody.ReadAsync(request.Context, JobStatusesRequest.Form)).Succeeded(out body, out var unreadable))
            {
                return JobErrors.UnreadableStatusesRequest(unreadable.Text);
            }

            if (body.Jobs is not { Count: > 0 })
            {
                return JobErrors.NoJobsInRequest;
            }
        }

        var ns = body?.Namespace ?? request.Namespace;
        if (!request.Authorize(Permission.Namespace(ns, NamespaceCapability.ReadJob), out var error))
        {
            return error;
        }

        var selection = new JobStatusesSelection(
            ns, body?.Jobs!.Select(job => job.Key).ToHashSet(), withChildren || body?.IncludeChildren == true, request.List);
        return await reads.ListStatusesAsync(selection, request.Filter, request.Options, request.Aborted);
    }

    private static async Task<Response> FindAsync(
        string id, ReadRequest request, Func<string, string, ReadOptions, CancellationToken, ValueTask<Outcome<RowResult>>> find) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? Response.Find(await find(request.Namespace, id, request.Options, request.Aborted), JobErrors.NotFound)
            : error;

    /// <summary>Nomad: <c>all</c> is false if it is not a valid boolean.</summary>
    private static async Task<Response> ListOfJobAsync(
        string id, ReadRequest request, Func<string, string, bool, ReadOptions, CancellationToken, ValueTask<Outcome<ListResult>>> list)
    {
        var all = GoBool.TryParse(request.Query.Get("all"), out var value, out _) && value;
        return request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await list(request.Namespace, id, all, request.Options, request.Aborted)
            : error;
    }

    private static async Task<Response> ListEvaluationsAsync(string id, ReadRequest request, JobReadService jobs) =>
        request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? await jobs.EvaluationsAsync(request.Namespace, id, request.Options, request.Aborted)
            : error;
}
