namespace NomadNodes.Model;

/// <summary>
/// The previous versions of a job, the latest one first. Nomad: six versions are kept, including the current one, and all versions with
/// a tag. The latest stable version without a tag is always one of the six.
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

    public JobHistory With(Job replaced, Job current, ulong index) => this with
    {
        Versions = Keep([replaced, .. Versions ?? []], current),
        ModifyIndex = index,
    };

    private static List<Job> Keep(List<Job> versions, Job current)
    {
        var stable = current.Stable ? null : versions.Find(version => version is { Stable: true, VersionTag: null });
        var untagged = versions.Where(version => version.VersionTag is null).Select(version => version.Version);
        var kept = untagged.OrderByDescending(version => version == stable?.Version).Take(MaxPast).ToList();
        return versions.FindAll(version => version.VersionTag is not null || kept.Contains(version.Version));
    }
}
