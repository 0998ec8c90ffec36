using NomadNodes.Http;

namespace NomadNodes.Jobs;

/// <summary>The endpoints of scaling in the API document.</summary>
internal static class ScalingDocs
{
    private const string Stub = """{"ID": "50591761-f100-c874-77a2-7773d0207f2b", "Enabled": true, "Type": "horizontal", "Target": {"Namespace": "default", "Job": "web", "Group": "g"}, "CreateIndex": 10, "ModifyIndex": 10}""";

    public static readonly EndpointDoc List = new("List scaling policies")
    {
        Description = "The policies of the task groups that have a scaling block. The list lacks the policies of tasks, which are only "
            + "stored in their job.",
        Parameters =
        [
            ParameterDoc.Text("prefix", "The beginning of the IDs. In one namespace, job and type are then ignored.", "50591761"),
            ParameterDoc.Text("job", "The policies of this job only. It is ignored with the namespace *.", "web"),
            ParameterDoc.Text("type", "The policies of this type only. Without job, it is a prefix.", "horizontal"),
            CommonDocs.Namespaces,
        ],
        Responses = [ResponseDoc.Read("The policies.", $"[{Stub}]")],
    };

    public static readonly EndpointDoc Find = new("Read a scaling policy")
    {
        Parameters = [ParameterDoc.Path("id", "The policy's ID.", "50591761-f100-c874-77a2-7773d0207f2b")],
        Responses =
        [
            ResponseDoc.Read(
                "The policy.",
                """{"ID": "50591761-f100-c874-77a2-7773d0207f2b", "Type": "horizontal", "Target": {"Namespace": "default", "Job": "web", "Group": "g"}, "Policy": null, "Min": 1, "Max": 5, "Enabled": true, "CreateIndex": 10, "ModifyIndex": 10}"""),
            CommonDocs.Error("The policy does not exist", ScalingErrors.PolicyNotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Status = new("Read the scale of a job")
    {
        Description = "The desired and the actual number of allocations of each task group, with its last 20 scaling events.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses =
        [
            ResponseDoc.Read(
                "The scale.",
                """{"JobID": "web", "Namespace": "default", "JobCreateIndex": 10, "JobModifyIndex": 14, "JobStopped": false, "TaskGroups": {"g": {"Desired": 3, "Placed": 3, "Running": 3, "Healthy": 3, "Unhealthy": 0, "Events": null}}}"""),
            CommonDocs.Error("The job does not exist", JobErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Scale = new("Scale a task group")
    {
        Description = "With Count, the job gets a new version and an evaluation. Without it, only a scaling event is stored, as a note.",
        Parameters = [Id, ParameterDoc.Text("namespace", "The job's namespace.", "default")],
        Body = new(
            "The group and its new count.",
            new Example("""{"Target": {"Group": "webapp"}, "Count": 10, "Message": "more load"}""", typeof(JobScaleRequest))),
        Responses =
        [
            ResponseDoc.Written(
                "Done.",
                """{"EvalID": "33fc8593-9545-9c17-ef7c-e3cefee5fe03", "EvalCreateIndex": 15, "JobModifyIndex": 14, "Warnings": "", "Index": 16, "LastContact": 0, "KnownLeader": true, "NextToken": ""}"""),
            CommonDocs.Error("The job does not exist", ScalingErrors.NoJob("web")),
            CommonDocs.Error("The body names no group", ScalingErrors.GroupMissing),
            CommonDocs.Error("The job has no such group", ScalingErrors.NoGroup("g")),
            CommonDocs.Error("The count is outside the group's scaling policy", ScalingErrors.AboveMaximum(6, 5)),
            CommonDocs.Error("A deployment of the job is running", ScalingErrors.DeploymentIsActive),
            CommonDocs.Error("The job's node pool was deleted, and the body has a Count", JobErrors.NoPool("web", "old")),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", JobExamples.JobId);
}
