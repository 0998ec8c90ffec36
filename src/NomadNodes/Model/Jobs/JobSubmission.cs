namespace NomadNodes.Model;

/// <summary>The source text of a job's version, as its client sent it.</summary>
[NomadRecord("structs.JobSubmission")]
internal sealed partial record JobSubmission
{
    public string Source { get; init => field = value ?? ""; } = "";

    /// <summary>hcl2, hcl1 or json.</summary>
    public string Format { get; init => field = value ?? ""; } = "";

    public IReadOnlyDictionary<string, string>? VariableFlags { get; init; }

    public string Variables { get; init => field = value ?? ""; } = "";

    public string Namespace { get; init => field = value ?? ""; } = "";

    public string JobID { get; init => field = value ?? ""; } = "";

    public ulong Version { get; init; }

    public ulong JobModifyIndex { get; init; }
}

/// <summary>The submissions of a job's versions, the newest first.</summary>
[StoredRecord]
internal sealed partial record JobSubmissions
{
    /// <summary>Nomad: the source of an older version is removed, even if that version is kept because it is stable or has a tag.</summary>
    internal const int MaxCount = 6;

    public string Namespace { get; init => field = value ?? ""; } = "";

    public string JobID { get; init => field = value ?? ""; } = "";

    public IReadOnlyList<JobSubmission>? Versions { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}
