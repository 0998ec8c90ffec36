using System.Globalization;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Launches parameterized jobs: each dispatch runs a copy of the job as its child.</summary>
/// <param name="newId">Generates the IDs of evaluations and children.</param>
/// <param name="limits">The limits for jobs.</param>
internal sealed class JobDispatches(StateStore store, Func<Guid> newId, JobLimits limits)
{
    private const int MaxPayloadBytes = 16 * 1024;

    /// <summary>Nomad: a second dispatch with the same idempotency token returns the first child.</summary>
    /// <param name="parent">The parameterized job.</param>
    /// <param name="idempotencyToken">The token, or an empty string.</param>
    /// <param name="isOfManagement">Whether the caller has a management token.</param>
    public Task<Outcome<JobDispatchResponse>> DispatchAsync(
        JobKey parent, JobDispatchRequest request, string idempotencyToken, bool isOfManagement) =>
        store.WriteAsync<Outcome<JobDispatchResponse>>(write =>
        {
            if (RegistrationGate.Check(write, isOfManagement) is { } closed)
            {
                return closed;
            }

            if (write.Jobs.Find(parent) is not { } job)
            {
                return DispatchErrors.NotFound;
            }

            if (Check(job, request) is { } error)
            {
                return error;
            }

            if (idempotencyToken.Length > 0 && FindChild(write, job, idempotencyToken) is { } known)
            {
                return new JobDispatchResponse(known.ID, "", 0, known.CreateIndex, known.CreateIndex);
            }

            var id = NewId(write, job, request.IdPrefixTemplate);
            var (index, evalId) = JobLaunch.Run(write, job, id, newId().ToString(), EvalTrigger.JobRegister, child => child with
            {
                Dispatched = true,
                DispatchIdempotencyToken = idempotencyToken,
                Payload = request.Payload is { Length: > 0 } payload ? payload : null,
                Meta = Merge(job.Meta, request.Meta),
                Priority = request.Priority == 0 ? job.Priority : request.Priority,
            });
            return new JobDispatchResponse(id, evalId, evalId.Length == 0 ? 0 : index, index, index);
        });

    private ApiError? Check(Job job, JobDispatchRequest request)
    {
        if (job is not { ParameterizedJob: { } parameters, Dispatched: false })
        {
            return DispatchErrors.NotParameterized(job.ID);
        }

        if (job.Stop)
        {
            return DispatchErrors.Stopped(job.ID);
        }

        var hasPayload = request.Payload is { Length: > 0 };
        if (hasPayload ? parameters.Payload == "forbidden" : parameters.Payload == "required")
        {
            return hasPayload ? DispatchErrors.PayloadForbidden : DispatchErrors.PayloadMissing;
        }

        if (request.Payload is { Length: > MaxPayloadBytes and var length })
        {
            return DispatchErrors.PayloadTooLarge(length, MaxPayloadBytes);
        }

        var sent = request.Meta?.Keys.ToList() ?? [];
        var required = parameters.MetaRequired ?? [];
        if (sent.Except(required).Except(parameters.MetaOptional ?? []).Order(StringComparer.Ordinal).ToList()
            is { Count: > 0 } unpermitted)
        {
            return DispatchErrors.UnpermittedMeta(unpermitted);
        }

        if (required.Except(sent).Order(StringComparer.Ordinal).ToList() is { Count: > 0 } missing)
        {
            return DispatchErrors.MissingMeta(missing);
        }

        var maxPriority = limits.MaxPriority;
        return request.Priority < 0 || request.Priority > maxPriority ? DispatchErrors.Priority(maxPriority) : null;
    }

    private static Job? FindChild(WriteTransaction write, Job parent, string idempotencyToken)
    {
        var rows = write.Jobs.Rows();
        foreach (var (key, row) in rows.LowerBound(new JobKey(parent.Namespace, parent.ID + "/")).Ascending())
        {
            if (key.Namespace != parent.Namespace)
            {
                break;
            }

            if (row.Record.ParentID == parent.ID && row.Record.DispatchIdempotencyToken == idempotencyToken)
            {
                return row.Record;
            }
        }

        return null;
    }

    private string NewId(WriteTransaction write, Job parent, string prefix)
    {
        var seconds = write.Now.ToDateTimeOffset().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        return $"{parent.ID}/dispatch-{(prefix.Length == 0 ? "" : prefix + "-")}{seconds}-{newId().ToString()[..8]}";
    }

    private static SortedDictionary<string, string>? Merge(
        IReadOnlyDictionary<string, string>? own, IReadOnlyDictionary<string, string>? sent)
    {
        var merged = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in (own ?? new Dictionary<string, string>()).Concat(sent ?? new Dictionary<string, string>()))
        {
            merged[key] = value;
        }

        return merged.Count == 0 ? null : merged;
    }
}

/// <summary>The body of PUT /v1/job/:id/dispatch.</summary>
internal sealed class JobDispatchRequest
{
    public static readonly GoObject<JobDispatchRequest> Form = new GoObject<JobDispatchRequest>("structs.JobDispatchRequest")
        .String("JobID", (r, v) => r.JobID = v)
        .Member("Payload", GoKinds.Bytes, r => r.Payload, (r, v) => r.Payload = v)
        .Member("Meta", GoKinds.StringMap, r => r.Meta, (r, v) => r.Meta = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest)
        .String("IdPrefixTemplate", (r, v) => r.IdPrefixTemplate = v)
        .Int("Priority", (r, v) => r.Priority = v);

    /// <summary>Creates the request for a body that is the payload itself.</summary>
    public static JobDispatchRequest OfPayload(byte[] payload) => new() { Payload = payload.Length > 0 ? payload : null };

    /// <summary>Gets the ID in the body, which can be empty because the path contains it.</summary>
    public string JobID { get; private set; } = "";

    public byte[]? Payload { get; private set; }

    public Dictionary<string, string>? Meta { get; private set; }

    public JobWriteRequest WriteRequest { get; } = new();

    /// <summary>Gets a text to include in the ID of the child.</summary>
    public string IdPrefixTemplate { get; private set; } = "";

    /// <summary>Gets the priority of the child. 0 stands for the priority of the parent.</summary>
    public long Priority { get; private set; }
}

/// <summary>The response to a dispatch.</summary>
/// <param name="DispatchedJobID">The ID of the child.</param>
/// <param name="EvalID">The ID of the evaluation, or an empty string if the child is periodic or already existed.</param>
/// <param name="EvalCreateIndex">The index of the evaluation, or 0 if there is none.</param>
/// <param name="JobCreateIndex">The CreateIndex of the child.</param>
/// <param name="Index">The index of the write.</param>
internal sealed record JobDispatchResponse(string DispatchedJobID, string EvalID, ulong EvalCreateIndex, ulong JobCreateIndex, ulong Index)
    : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("DispatchedJobID"u8, DispatchedJobID);
        w.Member("EvalID"u8, EvalID);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("JobCreateIndex"u8, JobCreateIndex);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}

/// <summary>The errors of dispatches.</summary>
internal static class DispatchErrors
{
    public static readonly ApiError NotFound = new(500, "parameterized job not found");

    public static readonly ApiError PayloadMissing = new(500, "Payload is not provided but required by parameterized job");

    public static readonly ApiError PayloadForbidden = new(500, "Payload provided but forbidden by parameterized job");

    public static ApiError NotParameterized(string id) => new(500, $"Specified job {GoText.Quote(id)} is not a parameterized job");

    public static ApiError Stopped(string id) => new(500, $"Specified job {GoText.Quote(id)} is stopped");

    public static ApiError UnpermittedMeta(IReadOnlyList<string> keys) =>
        new(500, $"Dispatch request included unpermitted metadata keys: [{string.Join(' ', keys)}]");

    public static ApiError MissingMeta(IReadOnlyList<string> keys) =>
        new(500, $"Dispatch did not provide required meta keys: [{string.Join(' ', keys)}]");

    public static ApiError PayloadTooLarge(int length, int limit) => new(500, $"Payload exceeds maximum size; {length} > {limit}");

    public static ApiError Priority(long highest) => new(500, $"dispatch job priority must be between [1, {highest}]");
}
