using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Changes the counts of task groups, and keeps the notes of autoscalers.</summary>
/// <param name="newId">Generates the IDs of evaluations.</param>
/// <param name="limits">The limits for jobs.</param>
internal sealed class JobScaling(StateStore store, Func<Guid> newId, JobLimits limits)
{
    /// <summary>Nomad: the job, its evaluation and the scaling event take an index each.</summary>
    /// <param name="ns">The job's namespace.</param>
    /// <param name="id">The job's ID.</param>
    /// <param name="request">The request.</param>
    /// <param name="isOfManagement">Whether the caller has a management token.</param>
    public Task<Outcome<JobScaleResponse>> ScaleAsync(string ns, string id, JobScaleRequest request, bool isOfManagement) =>
        store.WriteAsync<Outcome<JobScaleResponse>>(write =>
        {
            if (request.Validate() is { } invalid)
            {
                return invalid;
            }

            if (RegistrationGate.Check(write, isOfManagement) is { } closed)
            {
                return closed;
            }

            if (write.Jobs.Find(new JobKey(ns, id)) is not { } job)
            {
                return ScalingErrors.NoJob(id);
            }

            if (request.Count > 1 && job.Type is JobType.System or JobType.Sysbatch)
            {
                return ScalingErrors.SystemCount(job.Type);
            }

            if (job.FindGroup(request.Group) is not { } group)
            {
                return ScalingErrors.NoGroup(request.Group);
            }

            if (request.Count is not { } count)
            {
                return Note(write, job, group, request);
            }

            return Check(write, job, group, count, request.JobModifyIndex) is { } error ? error : Scale(write, job, group, count, request);
        });

    private ApiError? Check(WriteTransaction write, Job job, TaskGroup group, long count, ulong jobModifyIndex)
    {
        var policy = ScalingPolicyIndexes.ByJob
            .Group(write.ScalingPolicies, new JobKey(job.Namespace, job.ID))
            .FirstOrDefault(one => one.Group == group.Name);
        if (policy is not null && (count < policy.Min || count > policy.Max))
        {
            return count < policy.Min ? ScalingErrors.BelowMinimum(count, policy.Min) : ScalingErrors.AboveMaximum(count, policy.Max);
        }

        var total = job.TaskGroups!.Sum(one => one.Name == group.Name ? (decimal)count : one.Count);
        var maxCount = limits.MaxCount;
        if (total > maxCount)
        {
            return ScalingErrors.TotalCount(total, maxCount);
        }

        if (write.DeploymentsOfJob(new JobKey(job.Namespace, job.ID))
            .Any(deployment => deployment.IsActive && deployment.JobCreateIndex == job.CreateIndex))
        {
            return ScalingErrors.DeploymentIsActive;
        }

        return jobModifyIndex != 0 && jobModifyIndex != job.JobModifyIndex
            ? JobErrors.IndexConflict(jobModifyIndex, job.JobModifyIndex)
            : JobRegistrationRules.CheckPool(write, job);
    }

    /// <summary>Nomad: the new version of a stable job is stable at once, so auto_revert does not undo the count.</summary>
    private JobScaleResponse Scale(WriteTransaction write, Job job, TaskGroup group, long count, JobScaleRequest request)
    {
        var scaled = job with
        {
            TaskGroups = [.. job.TaskGroups!.Select(one => one.Name == group.Name ? one with { Count = count } : one)],
            VersionTag = null,
        };
        var jobIndex = write.NextIndex();
        scaled = JobRegistration.PutVersion(write, scaled, job);
        JobEvents.Record(write, EventType.JobRegistered, scaled, eval: null);
        var evalId = scaled.IsLaunchedLater ? "" : Evaluate(write, scaled);
        var evalIndex = evalId.Length == 0 ? 0 : write.Index;
        Record(write, job, group, request, evalId);
        return new JobScaleResponse(evalId, evalIndex, jobIndex, write.Index);
    }

    private static JobScaleResponse Note(WriteTransaction write, Job job, TaskGroup group, JobScaleRequest request)
    {
        Record(write, job, group, request, evalId: null);
        return new JobScaleResponse("", 0, job.ModifyIndex, write.Index);
    }

    private string Evaluate(WriteTransaction write, Job job)
    {
        var index = write.NextIndex();
        var eval = NewEvaluation.Of(newId().ToString(), job, EvalTrigger.JobScaling, index, write.Now) with
        {
            JobModifyIndex = job.JobModifyIndex,
        };
        NewEvaluation.Store(write, eval, EventType.EvaluationUpdated);
        return eval.ID;
    }

    private static void Record(WriteTransaction write, Job job, TaskGroup group, JobScaleRequest request, string? evalId)
    {
        var index = write.NextIndex();
        var known = write.ScalingEvents.Find(new JobKey(job.Namespace, job.ID))
            ?? new JobScalingEvents { Namespace = job.Namespace, JobID = job.ID, CreateIndex = index };
        var added = new ScalingEvent
        {
            Time = write.Now.ToUnixNanoseconds(),
            Count = request.Count,
            PreviousCount = group.Count,
            Message = request.Message,
            Error = request.Error,
            Meta = request.Meta is null ? null : new AnyValue(request.Meta),
            EvalID = evalId,
            CreateIndex = index,
        };
        write.ScalingEvents.Put(known.With(group.Name, added), index);
    }
}

/// <summary>The body of PUT /v1/job/:id/scale.</summary>
internal sealed class JobScaleRequest
{
    public static readonly GoObject<JobScaleRequest> Form = new GoObject<JobScaleRequest>("api.ScalingRequest")
        .OptionalInt("Count", (r, v) => r.Count = v, GoKinds.Int64)
        .Member("Target", GoKinds.StringMap, r => r.Target, (r, v) => r.Target = v)
        .String("Message", (r, v) => r.Message = v)
        .Bool("Error", (r, v) => r.Error = v)
        .Member("Meta", GoKinds.StoredObject("map[string]interface {}"), r => r.Meta, (r, v) => r.Meta = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest)
        .Uint("JobModifyIndex", (r, v) => r.JobModifyIndex = v)
        .Ignored("PolicyOverride", GoKinds.Bool);

    /// <summary>Null: the request is a note.</summary>
    public long? Count { get; private set; }

    public Dictionary<string, string>? Target { get; private set; }

    public string Message { get; private set; } = "";

    public bool Error { get; private set; }

    public Dictionary<string, object?>? Meta { get; private set; }

    /// <summary>0: the job is scaled whatever its index.</summary>
    public ulong JobModifyIndex { get; private set; }

    public JobWriteRequest WriteRequest { get; } = new();

    public string Group => Target?.GetValueOrDefault("Group") ?? "";

    /// <summary>Returns what is wrong with the request itself.</summary>
    public ApiError? Validate()
    {
        if (Group.Length == 0)
        {
            return ScalingErrors.GroupMissing;
        }

        return Count < 0 ? ScalingErrors.NegativeCount : Error && Count is not null ? ScalingErrors.CountWithError : null;
    }
}

/// <summary>The response of a request to scale.</summary>
/// <param name="EvalID">Empty without an evaluation.</param>
/// <param name="EvalCreateIndex">The index of the evaluation, or 0 if there is none.</param>
/// <param name="JobModifyIndex">Nomad: after a note the job's ModifyIndex.</param>
/// <param name="Index">The scaling event's.</param>
internal sealed record JobScaleResponse(string EvalID, ulong EvalCreateIndex, ulong JobModifyIndex, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("EvalID"u8, EvalID);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("JobModifyIndex"u8, JobModifyIndex);
        w.Member("Warnings"u8, "");
        ReadMeta.Write(w, Index);
        w.EndObject();
    }
}

/// <summary>Errors of scaling.</summary>
internal static class ScalingErrors
{
    public static readonly ApiError JobMismatch = new(400, "job ID in payload did not match URL");

    public static readonly ApiError NamespaceMismatch = new(400, "namespace in payload did not match header");

    public static readonly ApiError GroupMissing = new(400, "missing task group name for scaling action");

    public static readonly ApiError NegativeCount = new(400, "scaling action count can't be negative");

    public static readonly ApiError CountWithError = new(400, "scaling action should not contain count if error is true");

    public static readonly ApiError DeploymentIsActive = new(400, "job scaling blocked due to active deployment");

    public static readonly ApiError PolicyNotFound = new(404, "policy not found");

    public static ApiError NoJob(string id) => new(404, $"job {GoText.Quote(id)} not found");

    public static ApiError NoGroup(string name) => new(400, $"task group {GoText.Quote(name)} specified for scaling does not exist in job");

    public static ApiError SystemCount(string type) => new(400, $"jobs of type {GoText.Quote(type)} can only be scaled between 0 and 1");

    public static ApiError BelowMinimum(long count, long minimum) =>
        new(400, $"group count was less than scaling policy minimum: {count} < {minimum}");

    public static ApiError AboveMaximum(long count, long maximum) =>
        new(400, $"group count was greater than scaling policy maximum: {count} > {maximum}");

    public static ApiError TotalCount(decimal count, long maximum) =>
        new(500, $"total count was greater than configured job_max_count: {count} > {maximum}");
}
