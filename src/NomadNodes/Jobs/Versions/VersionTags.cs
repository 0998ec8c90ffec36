using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Gives names to versions of a job. A name belongs to one version.</summary>
internal sealed class VersionTags(StateStore store)
{
    private const string Name = "Name";

    /// <summary>The version's tag; empty if it has none.</summary>
    public static string NameOf(Job version) =>
        (version.VersionTag?.Value as IReadOnlyDictionary<string, object?>)?.GetValueOrDefault(Name) as string ?? "";

    /// <param name="key">The job.</param>
    /// <param name="name">The tag.</param>
    /// <param name="version">Null: the newest version.</param>
    /// <param name="description">Can be empty.</param>
    public Task<Outcome<VersionTagResponse>> SetAsync(JobKey key, string name, ulong? version, string description) =>
        store.WriteAsync<Outcome<VersionTagResponse>>(write =>
        {
            var versions = VersionsOf(write, key);
            if ((version is null ? versions.FirstOrDefault() : versions.Find(one => one.Version == version)) is not { } tagged)
            {
                return VersionErrors.NoVersionOfJob(key.ID, version ?? 0);
            }

            if (versions.Exists(one => one.Version != tagged.Version && NameOf(one) == name))
            {
                return VersionErrors.TagIsTaken(key.ID, name);
            }

            var index = write.NextIndex();
            var time = write.Now.ToUnixNanoseconds();
            var tag = new AnyValue(new Dictionary<string, object?>(StringComparer.Ordinal)
            {
                [Name] = name,
                ["Description"] = description,
                ["TaggedTime"] = time,
            });
            JobVersions.Replace(write, tagged with { VersionTag = tag, ModifyIndex = index });
            return new VersionTagResponse(name, description, time, index);
        });

    public Task<Outcome<VersionTagResponse>> RemoveAsync(JobKey key, string name) => store.WriteAsync<Outcome<VersionTagResponse>>(write =>
    {
        if (VersionsOf(write, key).Find(one => NameOf(one) == name) is not { } tagged)
        {
            return VersionErrors.NoTagOfJob(key.ID, name);
        }

        var index = write.NextIndex();
        JobVersions.Replace(write, tagged with { VersionTag = null, ModifyIndex = index });
        return new VersionTagResponse("", "", 0, index);
    });

    private static List<Job> VersionsOf(WriteTransaction write, JobKey key) =>
        write.Jobs.Find(key) is { } job ? [.. JobVersions.Of(write, job)] : [];
}

/// <summary>The body of PUT /v1/job/:id/versions/:tag/tag.</summary>
internal sealed class VersionTagRequest
{
    public static readonly GoObject<VersionTagRequest> Form = new GoObject<VersionTagRequest>("api.TagVersionRequest")
        .OptionalUint("Version", (r, v) => r.Version = v)
        .String("Description", (r, v) => r.Description = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest);

    /// <summary>Null: the newest version.</summary>
    public ulong? Version { get; private set; }

    public string Description { get; private set; } = "";

    public JobWriteRequest WriteRequest { get; } = new();
}

/// <summary>The response of a change of a tag. All members but the index are empty after a removal.</summary>
internal sealed record VersionTagResponse(string Name, string Description, long TaggedTime, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Name"u8, Name);
        w.Member("Description"u8, Description);
        w.Member("TaggedTime"u8, TaggedTime);
        w.Member("Index"u8, Index);
        Http.ReplyMeta.Write(w);
        w.EndObject();
    }
}
