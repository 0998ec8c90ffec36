using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The API document of the endpoints of a job's versions.</summary>
internal static class JobVersionDocs
{
    public static readonly EndpointDoc List = new("List a job's versions")
    {
        Description = "The newest version comes first. The server stores six versions, and all versions with a tag.",
        Parameters =
        [
            Id,
            ParameterDoc.Switch("diffs", "Show what each version changed.", "true"),
            ParameterDoc.Number("diff_version", "Compare all versions with this one.", "0"),
            ParameterDoc.Text("diff_tag", "Compare all versions with the one that has this tag.", "good"),
            CommonDocs.Namespace,
        ],
        Responses =
        [
            ResponseDoc.Read(
                "The versions.",
                new Example($$"""{"Versions": [{{JobExamples.Job.Json}}], "Diffs": null, "Index": 12, "LastContact": 0, "KnownLeader": true, "NextToken": ""}""")
                {
                    Members = new Dictionary<string, Type> { ["Versions"] = typeof(Job) },
                }),
            CommonDocs.Error("The job does not exist", JobErrors.VersionsNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The job does not have this version", VersionErrors.NoVersion(9)),
            CommonDocs.Error("No version has this tag", VersionErrors.NoTag("good")),
        ],
    };

    public static readonly EndpointDoc Submission = new("Read the source of a job's version")
    {
        Description = "The source that the client sent with the job, such as its HCL. A version that was registered without one has that "
            + "of the version before. A registration discards a source above `job_max_source_size` (1 MB), and returns a warning.",
        Parameters =
            [Id with { Example = "web" }, ParameterDoc.Number("version", "The version. Required.", "0").Prefilled(), CommonDocs.Namespace],
        Responses =
        [
            ResponseDoc.Read(
                "The source.",
                """{"Source": "job \"web\" {}", "Format": "hcl2", "VariableFlags": {"count": "2"}, "Variables": "", "Namespace": "default", "JobID": "web", "Version": 0, "JobModifyIndex": 8}"""),
            CommonDocs.Error("The version has no source", VersionErrors.NoSubmission) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("version is missing or not a number", VersionErrors.BadVersion),
        ],
    };

    public static readonly EndpointDoc SetTag = new("Tag a job's version")
    {
        Parameters = [Tag, Namespace],
        Body = new(
            "Without a Version, the newest one gets the tag.",
            new Example("""{"Version": 0, "Description": "works"}""", typeof(VersionTagRequest))),
        Responses =
        [
            Tagged("""{"Name": "good", "Description": "works", "TaggedTime": 1797533251700432136, "Index": 15, "LastContact": 0, "KnownLeader": false, "NextToken": ""}"""),
            CommonDocs.Error("The job does not have this version", VersionErrors.NoVersionOfJob("web", 7)),
            CommonDocs.Error("Another version has the tag", VersionErrors.TagIsTaken("web", "good")),
            NoTagInPath,
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc RemoveTag = new("Remove the tag of a job's version")
    {
        Parameters = [Tag, Namespace],
        Responses =
        [
            Tagged("""{"Name": "", "Description": "", "TaggedTime": 0, "Index": 20, "LastContact": 0, "KnownLeader": false, "NextToken": ""}"""),
            CommonDocs.Error("No version has the tag", VersionErrors.NoTagOfJob("web", "good")),
            NoTagInPath,
        ],
    };

    public static readonly EndpointDoc Revert = new("Return to an older version of a job")
    {
        Description = "Registers the version again, as the newest one. Its volumes and CSI plugins need the "
            + "[permissions of a registration](acls.md#permissions). A dispatched job cannot be reverted.",
        Parameters = [Id, Namespace],
        Body = new(
            "EnforcePriorVersion: only if the job has that version.",
            new Example("""{"JobID": "webapp", "JobVersion": 0, "EnforcePriorVersion": 1}""", typeof(JobRevertRequest))),
        Responses =
        [
            ResponseDoc.Read("Done.", JobExamples.RegisterResponse),
            CommonDocs.Error("JobID is missing in the body", JobErrors.NoStableId),
            CommonDocs.Error("The body contains another JobID", JobErrors.OtherId),
            CommonDocs.Error("The job does not exist", VersionErrors.NoJob("web")),
            CommonDocs.Error("The job does not have this version", JobErrors.NoVersion("default", "web", 9)),
            CommonDocs.Error("The job has this version now", VersionErrors.IsCurrent),
            CommonDocs.Error("The job has another version than EnforcePriorVersion", VersionErrors.OtherPriorVersion(2, 1)),
            CommonDocs.Error("The node pool of this version was deleted", JobErrors.Invalid([JobErrors.NoPool("web", "old").Text])),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", JobExamples.JobId);

    private static ParameterDoc Tag => ParameterDoc.Path("id", "The job's ID, /versions/ and the tag.", "webapp/versions/good");

    private static ParameterDoc Namespace => ParameterDoc.Text("namespace", "The namespace of the job.", "default");

    private static ResponseDoc NoTagInPath => new(404, "The path does not have /versions/ and a tag.", "", "");

    private static ResponseDoc Tagged(string example) => new(200, "Done.", ResponseDoc.Json, example);
}
