using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The body of a registration.</summary>
internal sealed class JobRegisterRequest
{
    public static readonly GoObject<JobRegisterRequest> Form = new GoObject<JobRegisterRequest>("api.JobRegisterRequest")
        .Member("Job", GoKinds.Pointer(JobRequest.Form), r => r.Job, (r, v) => r.Job = v)
        .Bool("EnforceIndex", (r, v) => r.EnforceIndex = v)
        .Uint("JobModifyIndex", (r, v) => r.JobModifyIndex = v)
        .Bool("PolicyOverride", (r, v) => r.PolicyOverride = v)
        .Bool("PreserveCounts", (r, v) => r.PreserveCounts = v)
        .Bool("PreserveResources", (r, v) => r.PreserveResources = v)
        .Int("EvalPriority", (r, v) => r.EvalPriority = v)
        .Member("Submission", GoKinds.Pointer(JobSubmissionRequest.Form), r => r.Submission, (r, v) => r.Submission = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest);

    public JobRequest? Job { get; set; }

    /// <summary>Gets or sets whether the stored job must have the index <see cref="JobModifyIndex"/>.</summary>
    public bool EnforceIndex { get; set; }

    /// <summary>Gets or sets the expected index. 0 means that the job must not exist.</summary>
    public ulong JobModifyIndex { get; set; }

    /// <summary>Gets or sets whether to override Sentinel policies. There are none, so it only requires a further permission.</summary>
    public bool PolicyOverride { get; set; }

    /// <summary>Gets or sets whether existing groups keep their counts.</summary>
    public bool PreserveCounts { get; set; }

    /// <summary>Gets or sets whether existing tasks keep their resources.</summary>
    public bool PreserveResources { get; set; }

    /// <summary>Gets or sets the priority of the evaluation. 0 means the priority of the job.</summary>
    public long EvalPriority { get; set; }

    public JobSubmissionRequest? Submission { get; set; }

    /// <summary>Nomad: the members of this object are members of the body.</summary>
    public JobWriteRequest WriteRequest { get; } = new();
}

/// <summary>The source text of a job, with the values of its variables.</summary>
/// <remarks>
/// Not generated: a request has only the source. The other members of the record are unknown, so their types are not checked.
/// </remarks>
internal sealed class JobSubmissionRequest
{
    public static readonly GoObject<JobSubmissionRequest> Form = new GoObject<JobSubmissionRequest>("api.JobSubmission")
        .String("Source", (r, v) => r.Source = v)
        .String("Format", (r, v) => r.Format = v)
        .Member("VariableFlags", GoKinds.StringMap, r => r.VariableFlags, (r, v) => r.VariableFlags = v)
        .String("Variables", (r, v) => r.Variables = v);

    public string Source { get; private set; } = "";

    public string Format { get; private set; } = "";

    public Dictionary<string, string>? VariableFlags { get; private set; }

    public string Variables { get; private set; } = "";

    public JobSubmission ToRecord() => new() { Source = Source, Format = Format, VariableFlags = VariableFlags, Variables = Variables };
}

/// <summary>
/// Nomad: the region and the namespace in the body, for registrations in which neither the query nor the job contains them.
/// </summary>
internal sealed class JobWriteRequest
{
    public static readonly GoObject<JobWriteRequest> Form = new GoObject<JobWriteRequest>("api.WriteRequest")
        .String("Region", (r, v) => r.Region = v)
        .String("Namespace", (r, v) => r.Namespace = v)
        .Ignored("SecretID", GoKinds.String);

    public string Region { get; set; } = "";

    public string Namespace { get; set; } = "";
}
