using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Selects the differences in a list of versions.</summary>
/// <param name="IsWanted">Whether to include differences. By default, each version is compared with the previous one.</param>
/// <param name="Version">The version to compare all others with, or null.</param>
/// <param name="Tag">The tag of the version to compare all others with, or an empty string.</param>
internal readonly record struct VersionDiffs(bool IsWanted, ulong? Version, string Tag);

/// <summary>
/// Lists the versions of a job, the latest one first. Nomad: the index is the highest index of the versions, and the body contains it, too.
/// </summary>
internal sealed class JobVersionsQuery(StateStore store, JobKey key, VersionDiffs diffs) : IBlockingQuery<Outcome<RowResult>>
{
    public void Watch(ref WatchSet keys)
    {
        keys.Add(WatchKey.Exact(StateTable.Jobs, key.ToString()));
        keys.Add(WatchKey.Exact(StateTable.JobHistories, key.ToString()));
    }

    public Outcome<RowResult> Run()
    {
        var state = store.Current;
        if (state.Jobs.Find(key)?.Record is not { } job)
        {
            return new RowResult(state.Jobs.Index, null);
        }

        List<Job> versions = [job, .. state.JobHistories.Find(key)?.Record.Versions ?? []];
        if (!Compare(versions).Succeeded(out var differences, out var error))
        {
            return error;
        }

        var index = versions.Max(version => version.ModifyIndex);
        return new RowResult(
            index,
            WireBytes.Of((versions, differences, index), static (w, found) => Write(w, found.versions, found.differences, found.index)));
    }

    public ulong IndexOf(Outcome<RowResult> response) => response.Succeeded(out var row, out _) ? row.Index : ulong.MaxValue;

    private Outcome<List<JobDiff>> Compare(List<Job> versions)
    {
        if (!diffs.IsWanted)
        {
            return new List<JobDiff>();
        }

        if (diffs.Tag.Length == 0 && diffs.Version is null)
        {
            return versions.Take(versions.Count - 1).Select((version, at) => JobComparison.Compare(versions[at + 1], version)).ToList();
        }

        var compared =
            versions.Find(version => diffs.Tag.Length > 0 ? VersionTags.NameOf(version) == diffs.Tag : version.Version == diffs.Version);
        return compared is not null ? versions.ConvertAll(version => JobComparison.Compare(compared, version))
            : diffs.Tag.Length > 0 ? VersionErrors.NoTag(diffs.Tag)
            : VersionErrors.NoVersion(diffs.Version!.Value);
    }

    private static void Write(GoWriter w, List<Job> versions, List<JobDiff> differences, ulong index)
    {
        w.BeginObject();
        w.List("Versions"u8, versions);
        w.ListOrNull("Diffs"u8, differences);
        ReadMeta.Write(w, index);
        w.EndObject();
    }
}

/// <summary>Finds the source text of a job's version. Nomad: the index is 0 if it does not exist.</summary>
internal sealed class JobSubmissionQuery(StateStore store, JobKey key, ulong version) : IBlockingQuery<RowResult>
{
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Exact(StateTable.JobSubmissions, key.ToString()));

    public RowResult Run() =>
        store.Current.JobSubmissions.Find(key)?.Record.Versions?.FirstOrDefault(one => one.Version == version) is { } found
            ? new(found.JobModifyIndex, WireBytes.Of(found))
            : new(0, null);

    public ulong IndexOf(RowResult response) => response.Index;
}

/// <summary>The errors of the endpoints of a job's versions.</summary>
internal static class VersionErrors
{
    public static readonly ApiError BadVersion = new(400, "Unable to parse job submission version parameter");

    public static readonly ApiError NoSubmission = new(404, "job source not found");

    public static readonly ApiError IsCurrent = new(500, "can't revert to current version");

    public static ApiError NoVersion(ulong version) => new(500, $"version {version} not found");

    public static ApiError NoTag(string tag) => new(500, $"tag {GoText.Quote(tag)} not found");

    public static ApiError NoJob(string id) => new(500, $"job {GoText.Quote(id)} not found");

    public static ApiError NoVersionOfJob(string id, ulong version) => new(500, $"job {GoText.Quote(id)} version {version} not found");

    public static ApiError NoTagOfJob(string id, string tag) => new(500, $"tag {GoText.Quote(tag)} not found on job {GoText.Quote(id)}");

    public static ApiError TagIsTaken(string id, string tag) =>
        new(500, $"tag {GoText.Quote(tag)} already exists on a different version of job {GoText.Quote(id)}");

    public static ApiError OtherPriorVersion(ulong version, ulong enforced) =>
        new(500, $"Current job has version {version}; enforcing version {enforced}");
}
