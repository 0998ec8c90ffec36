namespace NomadNodes.Model;

/// <summary>
/// The previous versions of a job, the latest one first. Nomad: six versions are kept, including the current one, and all versions with
/// a tag.
/// </summary>
[StoredRecord]
internal sealed partial record JobHistory
{
    private const int MaxPast = 5;

    public string Namespace { get; init => field = value ?? ""; } = "";

    public string JobID { get; init => field = value ?? ""; } = "";

    public IReadOnlyList<Job>? Versions { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    public JobHistory With(Job replaced, ulong index) => this with
    {
        Versions = Keep([replaced, .. Versions ?? []]),
        ModifyIndex = index,
    };

    private static List<Job> Keep(List<Job> versions)
    {
        var untagged = 0;
        return versions.FindAll(version => version.VersionTag is not null || ++untagged <= MaxPast);
    }
}
