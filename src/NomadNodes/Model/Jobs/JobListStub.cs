namespace NomadNodes.Model;

/// <summary>A job with its summary in lists.</summary>
/// <param name="withMeta">Whether to include Meta. Nomad: otherwise, it is null. It is also null if it is empty.</param>
[NomadStub]
internal readonly partial struct JobListStub(Job job, JobSummary summary, bool withMeta)
{
    public string ID => job.ID;

    public string ParentID => job.ParentID;

    public string Name => job.Name;

    public string Namespace => job.Namespace;

    public IReadOnlyList<string>? Datacenters => job.Datacenters;

    public string NodePool => job.NodePool;

    public AnyValue? Multiregion => job.Multiregion;

    public string Type => job.Type;

    public long Priority => job.Priority;

    public bool Periodic => job.Periodic is not null;

    public bool ParameterizedJob => job is { ParameterizedJob: not null, Dispatched: false };

    public bool Stop => job.Stop;

    public string Status => job.Status;

    public string StatusDescription => job.StatusDescription;

    public JobSummary JobSummary => summary;

    public ulong CreateIndex => job.CreateIndex;

    public ulong ModifyIndex => job.ModifyIndex;

    public ulong JobModifyIndex => job.JobModifyIndex;

    public long SubmitTime => job.SubmitTime;

    public IReadOnlyDictionary<string, string>? Meta => withMeta && job.Meta is { Count: > 0 } meta ? meta : null;

    internal static void Write(GoWriter w, Job job, JobSummary summary, bool withMeta) =>
        new JobListStub(job, summary, withMeta).WriteTo(w);
}
