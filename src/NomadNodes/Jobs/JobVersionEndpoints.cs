using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Jobs;

/// <summary>The endpoints of a job's versions: list, source text, tags and revert.</summary>
internal static class JobVersionEndpoints
{
    // The path of a tag is /v1/job/:id/versions/:tag/tag, and both names can contain slashes.
    private const string BeforeTag = "/versions/";

    public static void MapJobVersions(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Jobs");
        group.Map("/job/{id}/versions", ListAsync).Describe(() => JobVersionDocs.List);
        group.MapGet("/job/{id}/submission", FindSubmissionAsync).Describe(() => JobVersionDocs.Submission);
        group.MapMethods("/job/{id}/tag", PutOrPost, SetTagAsync).Describe(() => JobVersionDocs.SetTag);
        group.MapDelete("/job/{id}/tag", RemoveTagAsync).Describe(() => JobVersionDocs.RemoveTag);
        group.MapMethods("/job/{id}/revert", PutOrPost, RevertAsync).Describe(() => JobVersionDocs.Revert);
    }

    private static async Task<Response> ListAsync(string id, ReadRequest request, JobReadService jobs)
    {
        if (request.Query.ReadBool("diffs", out var withDiffs) is { } reason)
        {
            return JobErrors.BadParameter(reason);
        }

        if (request.Query.ReadUint("diff_version", out var version) is { } otherReason)
        {
            return JobErrors.BadParameter(otherReason);
        }

        if (!request.Authorize(NamespaceCapability.ReadJob, out var error))
        {
            return error;
        }

        var diffs = new VersionDiffs(withDiffs, version, request.Query.Get("diff_tag"));
        return Response.Find(
            await jobs.VersionsAsync(request.Namespace, id, diffs, request.Options, request.Aborted),
            JobErrors.VersionsNotFound);
    }

    private static async Task<Response> FindSubmissionAsync(string id, ReadRequest request, JobReadService jobs)
    {
        if (!GoInt.TryParseUint(request.Query.Get("version"), out var version, out _))
        {
            return VersionErrors.BadVersion;
        }

        return request.Authorize(NamespaceCapability.ReadJob, out var error)
            ? Response.Find(
                await jobs.SubmissionAsync(request.Namespace, id, version, request.Options, request.Aborted),
                VersionErrors.NoSubmission)
            : error;
    }

    private static async Task<Response> SetTagAsync(string id, WriteRequest request, VersionTags tags)
    {
        if (!(await request.ReadBodyAsync(VersionTagRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (!AuthorizeTagging(request, out error))
        {
            return error;
        }

        return TryReadTag(id, request, out var job, out var tag)
            ? Written(await tags.SetAsync(job, tag, body.Version, body.Description))
            : Response.NoSuchPath;
    }

    private static async Task<Response> RemoveTagAsync(string id, WriteRequest request, VersionTags tags)
    {
        if (!AuthorizeTagging(request, out var error))
        {
            return error;
        }

        return TryReadTag(id, request, out var job, out var tag) ? Written(await tags.RemoveAsync(job, tag)) : Response.NoSuchPath;
    }

    private static async Task<Response> RevertAsync(string id, WriteRequest request, JobReverts reverts)
    {
        if (!(await request.ReadBodyAsync(JobRevertRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.JobID.Length == 0 || body.JobID != id)
        {
            return body.JobID.Length == 0 ? JobErrors.NoStableId : JobErrors.OtherId;
        }

        var reverting = Permission.OneInNamespace(request.Namespace, NamespaceCapability.SubmitJob | NamespaceCapability.RevertJob);
        return request.Authenticate(out var caller, out error) && request.Require(reverting, out error)
            ? Response.WrittenWithMeta(
                await reverts.RevertAsync(new JobKey(request.Namespace, id), body, caller), static response => response.Index)
            : error;
    }

    private static bool AuthorizeTagging(WriteRequest request, [NotNullWhen(false)] out ApiError? error) => request.Authorize(
        Permission.OneInNamespace(request.Namespace, NamespaceCapability.SubmitJob | NamespaceCapability.TagJobVersion), out error);

    private static bool TryReadTag(string id, WriteRequest request, out JobKey job, out string tag)
    {
        var at = id.LastIndexOf(BeforeTag, StringComparison.Ordinal);
        (job, tag) = at < 0 ? (default, "") : (new JobKey(request.Namespace, id[..at]), id[(at + BeforeTag.Length)..]);
        return tag.Length > 0;
    }

    /// <summary>Nomad: only the body contains the index, and not a header.</summary>
    private static Response Written(Outcome<VersionTagResponse> outcome) =>
        outcome.Succeeded(out var response, out var error) ? Response.Json(WireBytes.Of(response)) : error;
}
